import path from 'node:path'
import { type Config, type ConfigFileMode, loadConfig } from '../config/config.js'
import { type Command, helpOf } from '../config/usage.js'
import { readText } from '../core/files.js'
import { CommandError, Fatal, log, reason } from '../core/log.js'
import { directories } from '../core/start.js'
import { connect, hostPort, serverUrl } from '../node/access.js'

/** A subcommand such as `token list`. An alias such as `ls` is a separate entry. */
export interface Subcommand extends Command {
  configFileMode?: ConfigFileMode
  /** The name of a required flag. */
  needs?: string
  run(config: Config): Promise<void> | void
}

/** Dispatches to a subcommand of a group, as in `k3s token list`. */
export async function runSubcommand(
  usage: string,
  list: readonly Subcommand[],
  argv: readonly string[],
): Promise<void> {
  const [verb = '', ...rest] = argv
  const found = list.find(({ name }) => name.split(' ')[1] === verb)
  if (verb === '') {
    const group = list[0]?.name.split(' ')[0]
    const lines = list.map((each) => `   ${(each.name.split(' ')[1] ?? '').padEnd(12)}${each.usage}\n`)
    return void process.stdout.write(
      `NAME:\n   k3s ${group} - ${usage}\n\nUSAGE:\n   k3s ${group} [command options]\n\nCOMMANDS:\n${lines.join('')}`,
    )
  }
  if (found === undefined) throw new CommandError(`No help topic for '${verb}'`, 3)
  const config = await loadConfig(found, rest, found.configFileMode)
  if (found.needs !== undefined && !config.has(found.needs)) {
    process.stdout.write(`${helpOf(found)}\n`)
    throw new Fatal(`Required flag "${found.needs}" not set`)
  }
  await found.run(config)
}

/** Returns the given token, or the one in server/token of the data directory. @throws Fatal if there is neither */
export function serverToken(config: Config, given: string | undefined): string {
  const file = path.join(directories(config).server, 'token')
  const text = given ?? readText(file)?.trimEnd()
  if (text === undefined) throw new Fatal(`open ${file}: no such file or directory`)
  return text
}

interface Request {
  method: 'GET' | 'PUT' | 'POST'
  path: string
  body?: unknown
  /** Defaults to `https://127.0.0.1:6443`. The port in the configuration file is not consulted. */
  server?: string | undefined
  token: string
  /** The prefix that k3s adds to an error message from the server. */
  hint?: string
}

const logHint = 'see server log for details'

/** Sends a request to a server, authenticated with the server token. @throws Fatal with k3s's error message */
export async function requestServer<T>({
  method,
  path,
  body,
  server,
  token,
  hint = logHint,
}: Request): Promise<T> {
  const base = `https://${hostPort(serverUrl(server ?? 'https://127.0.0.1:6443'))}`
  const { client } = await connect(base, token, 'server').catch((error: unknown) => {
    throw error instanceof Fatal ? error : new Fatal(reason(error))
  })
  try {
    return await client.call<T>(method, path, body, 600_000)
  } catch (error) {
    throw new Fatal(hint === '' ? reason(error) : `${hint}: ${reason(error)}`)
  } finally {
    client.stop()
  }
}

/** Logs an info line in logrus format to stderr, as all k3s commands do. */
export const logInfo = (message: string): void => log('info', message)
