import { spawn } from 'node:child_process'
import { closeSync, openSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { socketFolder, socketPrefix } from './folder.js'

/** The keeper's bundle, built from main.ts. */
const program = fileURLToPath(new URL('./keeper.cjs', import.meta.url))

const startTimeoutMs = 20_000
/** The socket path limit on macOS, where longer paths are silently truncated. */
const maxPathBytes = 103
/** The keeper inherits only the variables that Node.js needs, because others may contain secrets. */
const neededVariables = /^(?:(?:DY)?LD_LIBRARY_PATH|OPENSSL_\w+)$/

/** Returns the socket path for this build's keeper. @throws Error with the reason if a keeper cannot be used */
export function keeperSocket(): string {
  const file = statSync(program, { throwIfNoEntry: false })
  if (!file) throw new Error('tsplay runs from source; build it with npm run build')
  const folder = socketFolder()
  if (!folder) throw new Error('there is no private directory for a socket; set XDG_RUNTIME_DIR')
  const path = join(
    folder,
    `${socketPrefix}${file.ino.toString(36)}-${Math.round(file.ctimeMs).toString(36)}`,
  )
  if (Buffer.byteLength(path) > maxPathBytes)
    throw new Error(`${path} is too long for a socket; set XDG_RUNTIME_DIR`)
  return path
}

/** Starts a keeper and waits until it is listening or has exited. */
export async function startKeeper(path: string): Promise<void> {
  // Node.js passes on inherited descriptors, such as the caller's locks and pipes. Replace them with /dev/null, which the
  // keeper then closes.
  const open = readdirSync('/dev/fd')
    .map(Number)
    .filter((fd) => fd > 2)
  const devNull = openSync('/dev/null', 'r')
  const stdio = new Array<number | 'ignore' | 'pipe'>(Math.max(2, ...open) + 1).fill('ignore')
  for (const fd of open) stdio[fd] = devNull
  stdio[1] = 'pipe'
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => neededVariables.test(name)))
  const child = spawn(process.execPath, [program, path, ...open.map(String)], {
    cwd: '/',
    detached: true,
    env,
    stdio,
  })
  closeSync(devNull)
  await new Promise((resolve, reject) => {
    child.once('error', reject).once('exit', resolve)
    child.stdout?.once('data', resolve)
    setTimeout(resolve, startTimeoutMs).unref()
  })
  child.stdout?.destroy()
  child.unref()
}
