import { randomBytes } from 'node:crypto'
import { type Become, ConnectError, PasswordRequired } from '../transport.js'
import type { Channel, ChannelEnd } from './channel.js'
import { lastLine } from './signals.js'

/** The command line that starts a program as another user, and the handshake to complete before writing to it. */
export interface BecomeCommand {
  readonly command: string
  readonly handshake: Handshake | undefined
}

interface Handshake {
  readonly become: Become
  /** The marker printed on stdout once privilege escalation has succeeded. */
  readonly successMarker: string
  /** Matches the password prompt on stderr. */
  readonly prompt: RegExp
}

/**
 * Builds the command that runs `/bin/sh -c program`, as the become user if there is one. Without a program, the shell
 * reads stdin. `program` must not contain single quotes, so that sh, csh and fish all parse the command the same way.
 * The command never contains a password.
 * `sudo -n` neither prompts nor reads stdin, so input can be sent immediately. Methods that may prompt need a handshake,
 * because the prompt would otherwise read a script as the password.
 * @throws ConnectError 'become' if the user name is not safe in a command line
 */
export function becomeCommand(become: Become | undefined, program?: string): BecomeCommand {
  const plain = program === undefined ? '/bin/sh' : `/bin/sh -c '${program}'`
  if (!become) return { command: `exec ${plain}`, handshake: undefined }
  const user = `'${checkedUser(become.user)}'`
  if (become.method === 'sudo' && !become.password)
    return { command: `exec env LC_ALL=C sudo -n -H -u ${user} -- ${plain}`, handshake: undefined }
  const nonce = randomBytes(8).toString('hex')
  const successMarker = `granted-${nonce}`
  const quotedProgram = `'echo ${successMarker}; ${program ?? 'exec /bin/sh'}'`
  const shell = `/bin/sh -c ${quotedProgram}`
  if (become.method === 'sudo') {
    const prompt = `password-${nonce}:`
    const command = `exec env LC_ALL=C sudo -S -p '${prompt}' -H -u ${user} -- ${shell}`
    return { command, handshake: { become, successMarker, prompt: new RegExp(prompt, 'g') } }
  }
  const handshake: Handshake = { become, successMarker, prompt: /[^\n]*[Pp]assword[^\n]*: ?$/g }
  if (become.method === 'su')
    return { command: `exec env LC_ALL=C su -s /bin/sh -c ${quotedProgram} ${user}`, handshake }
  if (!become.password) return { command: `exec doas -n -u ${user} ${shell}`, handshake }
  return { command: `exec /bin/sh -c '${doasProgram}' sh ${user} ${quotedProgram}`, handshake }
}

/**
 * doas reads passwords only from a terminal, so util-linux `script` provides one. Only the password line goes through that
 * terminal; stdin, stdout and stderr stay connected to the channel. The program is passed to the inner shell in a
 * variable to avoid double quoting.
 */
const doasProgram = [
  'tsplay_user=$1; tsplay_program=$2; export tsplay_user tsplay_program; exec 3<&0 4>&1 5>&2;',
  'command -v script >&2 || { echo doas with a password needs the program script >&2; exit 126; };',
  '{ IFS= read -r word <&3; printf "%s\\n" "$word"; } | SHELL=/bin/sh script -qec',
  '"doas -u \\"\\$tsplay_user\\" /bin/sh -c \\"\\$tsplay_program\\" <&3 >&4 2>&5" /dev/null >&5 2>&5',
].join(' ')

function checkedUser(user: string): string {
  if (/^[^-'!\\\u0000-\u001f\u007f][^'!\u0000-\u001f\u007f]*$/.test(user) && !user.includes('\\\\'))
    return user
  throw new ConnectError('become', `invalid user name to become: ${JSON.stringify(user)}`)
}

/**
 * Answers the password prompt of a started program. The password is sent at most once, and only after the prompt appears.
 * Resolves when escalation succeeds, and reads nothing from the streams after that.
 * @throws ConnectError 'become'
 */
export function awaitGranted(channel: Channel, handshake: Handshake, timeoutMs: number): Promise<void> {
  const { become, successMarker, prompt } = handshake
  return new Promise((resolve, reject) => {
    let stdout = ''
    let stderr = ''
    let answered = 0
    let settled = false
    const finish = (error?: ConnectError): void => {
      if (settled) return
      settled = true
      clearTimeout(timer)
      channel.stdout.off('data', onStdout)
      channel.stderr.off('data', onStderr)
      channel.stdout.pause()
      channel.stderr.pause()
      if (error) {
        channel.close()
        reject(error)
      } else resolve()
    }
    const onStdout = (chunk: Buffer): void => {
      stdout = (stdout + chunk.toString('latin1')).slice(-4096)
      if (stdout.includes(`${successMarker}\n`)) finish()
    }
    const onStderr = (chunk: Buffer): void => {
      stderr = (stderr + chunk.toString('latin1')).slice(-4096)
      const promptCount = [...stderr.matchAll(prompt)].length
      if (promptCount <= answered) return
      answered = promptCount
      if (!become.password) finish(passwordRequiredError(become))
      else if (promptCount > 1) finish(wrongPasswordError(become))
      else channel.stdin.write(`${become.password.reveal()}\n`)
    }
    const timer = setTimeout(() => finish(timeoutError(become, timeoutMs)), timeoutMs)
    channel.stdin.on('error', () => {})
    channel.stdout.on('data', onStdout)
    channel.stderr.on('data', onStderr)
    void channel.ended.then((end) => finish(becomeError(become, end, `${stdout}\n${stderr}`, answered > 0)))
  })
}

/** Derives an error from the output of a become command that exited before running anything. */
export function becomeError(become: Become, end: ChannelEnd, output: string, answered = false): ConnectError {
  const { method, user } = become
  if (end.code === null && end.signal === null) return new ConnectError('closed', 'the connection was lost')
  if (
    /a password is required|interactive authentication is required|no password was provided|Authentication required/.test(
      output,
    ) &&
    !answered
  )
    return passwordRequiredError(become)
  if (
    /Sorry, try again|incorrect password|Authentication fail(?:ure|ed)|su: incorrect/i.test(output) &&
    answered
  )
    return wrongPasswordError(become)
  if (/must have a tty/.test(output))
    return new ConnectError(
      'become',
      'sudo requires a terminal (requiretty)',
      'remove `Defaults requiretty` from sudoers for this user',
    )
  if (/not in the sudoers|not allowed to|may not run|I'm afraid I can't do that/.test(output))
    return new ConnectError(
      'become',
      `${method} does not allow this user to become ${user}`,
      `its output: ${lastLine(output)}`,
    )
  if (/unknown user|does not exist|unknown id|user '.*' not found/.test(output))
    return new ConnectError('become', `the become user ${user} does not exist on the host`)
  if (end.code === 127 || /not found/.test(output))
    return new ConnectError(
      'become',
      `${method} is not installed on the host`,
      'install it, or use another become_method',
    )
  return new ConnectError(
    'become',
    `${method} could not become ${user}: ${lastLine(output) || `status ${end.code}`}`,
  )
}

function passwordRequiredError({ method, user }: Become): ConnectError {
  return new PasswordRequired(
    'become',
    `${method} requires a password to become ${user}, and none is set`,
    'use --ask-become-pass or ansible_become_password, or allow it without a password (NOPASSWD)',
  )
}

function wrongPasswordError({ method, user }: Become): ConnectError {
  return new ConnectError(
    'become',
    `${method} rejected the password to become ${user}`,
    'tsplay tries it only once, because more attempts could lock the account',
  )
}

function timeoutError({ method, user }: Become, ms: number): ConnectError {
  return new ConnectError('become', `${method} did not answer within ${ms / 1000} s while becoming ${user}`)
}
