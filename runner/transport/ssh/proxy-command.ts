import { spawn } from 'node:child_process'
import { Duplex } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { lastLine } from '../session/signals.js'

/** A running ProxyCommand. Its stdin and stdout carry the connection. */
export interface ProxyProcess {
  readonly stream: Duplex
  /** Returns the last line of its stderr, after waiting briefly for it to exit. */
  stderrText(): Promise<string>
}

const stderrMs = 500

/**
 * Starts a ProxyCommand through the shell, as ssh does. The command comes from ssh_config or the inventory, which are files
 * on the controller. The host's name, port and user enter it only through %-tokens.
 */
export function startProxyCommand(command: string): ProxyProcess {
  // Use a new session, so that Ctrl-C in the terminal reaches only tsplay.
  const child = spawn('/bin/sh', ['-c', `exec ${command}`], {
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe'],
  })
  let printed = ''
  child.stderr.on('data', (chunk: Buffer) => {
    printed = (printed + chunk.toString('latin1')).slice(-2000)
  })
  child.stdin.on('error', () => {})
  // @ts-expect-error Node.js documents this pair of streams, but its types accept only web streams.
  const stream = Duplex.from({ readable: child.stdout, writable: child.stdin })
  const ended = new Promise<void>((resolve) => child.once('close', () => resolve()))
  const waitForExit = (): Promise<void> => Promise.race([ended, sleep(stderrMs, undefined, { ref: false })])
  stream.once('close', () => {
    // A command that closed its stdout may still print the cause.
    if (child.stdout.readableEnded) void waitForExit().then(() => child.kill())
    else child.kill()
  })
  child.once('exit', () => stream.destroy())
  child.once('error', () => stream.destroy())
  stream.on('error', () => {})
  return {
    stream,
    stderrText: async () => {
      await waitForExit()
      return lastLine(printed)
    },
  }
}
