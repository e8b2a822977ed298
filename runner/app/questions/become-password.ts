import { Secret } from '../../secrets/secret.js'
import { type Ask, type Connection, PasswordRequired, type RunOptions } from '../../transport/transport.js'

/**
 * Asks for the become password when the first host needs one, and uses it for all hosts that have none of their own.
 * @returns a function that adds this to a connection
 */
export function becomePasswordQuestion(
  ask: Ask,
  onAnswer: (password: Secret) => void,
): (connection: Connection) => Connection {
  let asked: Promise<void> | undefined
  let password: Secret | undefined

  const askFor = async (text: string): Promise<void> => {
    const answer = await ask(text, { private: true }).catch(() => '')
    if (answer === '') return
    password = new Secret(answer)
    onAnswer(password)
  }
  const completed = (options: RunOptions = {}): RunOptions =>
    options.become && !options.become.password && password
      ? { ...options, become: { ...options.become, password } }
      : options

  return (connection) => {
    /** Nothing has run if the password was missing, so any script can be repeated. */
    const retrying = <T>(options: RunOptions | undefined, work: (options: RunOptions) => Promise<T>) =>
      work(completed(options)).catch(async (error: unknown) => {
        if (!(error instanceof PasswordRequired && options?.become)) throw error
        const { method, user } = options.become
        asked ??= askFor(`${method} password of ${method === 'su' ? user : connection.user}`)
        await asked
        if (!password) throw error
        return work(completed(options))
      })
    return {
      user: connection.user,
      get isOpen() {
        return connection.isOpen ?? true
      },
      run: (script, options) => retrying(options, (each) => connection.run(script, each)),
      lock: (options) => retrying(options, async (each) => connection.lock?.(each)),
      // A stream cannot be repeated. The probe before an upload has asked.
      upload: (content, path, options) => connection.upload(content, path, completed(options)),
      stream: (script, pipes, options) => connection.stream!(script, pipes, completed(options)),
      close: () => connection.close(),
      leave: () => connection.leave?.() ?? connection.close(),
    }
  }
}
