/** Exits the process with code 1 and a `level=fatal` line. k3s prefixes the error of a command with "Error: ". */
export class Fatal extends Error {
  constructor(
    message: string,
    readonly prefix: 'Error: ' | '' = 'Error: ',
  ) {
    super(message)
  }
}

/** A command failure whose message is printed to stderr without a log prefix. */
export class CommandError extends Error {
  constructor(
    message: string,
    readonly code = 1,
  ) {
    super(message)
  }
}

/** Writes one line in logrus' text format to stderr. */
export function log(level: 'info' | 'warning' | 'error' | 'fatal', message: string): void {
  const time = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
  process.stderr.write(`time="${time}" level=${level} msg=${JSON.stringify(message)}\n`)
}

/** Logs an error and exits with code 0, as k3s does when one of its components fails. */
export function shutDown(why: string): never {
  log('error', `Shutdown request received: ${JSON.stringify(why)}`)
  process.exit(0)
}

/** Returns the message of any thrown value. */
export function reason(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
