import { spawn } from 'node:child_process'
import { type KillTarget, killScript } from '../../runner/transport/session/kill.js'
import { childChannel } from '../../runner/transport/session/local.js'
import { Session, type SessionOptions } from '../../runner/transport/session/session.js'
import type { Outcome, RunOptions, Script } from '../../runner/transport/transport.js'
import { findShell } from './tools.js'

/** The implementations of /bin/sh that hosts commonly have. */
const candidates: readonly (readonly string[])[] = [['dash'], ['bash', '--posix'], ['busybox', 'ash']]

/** Returns the installed shells. Each missing one gives a skipped test. */
export const shells = () => candidates.filter(([program = '']) => findShell(program))

/** Generous timeouts for busy machines. Tests of these timeouts override them. */
const longTimeouts: Partial<SessionOptions> = { abortGraceMs: 60_000, killGraceMs: 60_000 }

/**
 * Opens a session on a local shell. Scripts are killed through a second shell of the same kind.
 * @param editKillScript modifies the kill script, to simulate a different kernel
 */
export function openShell(
  shell: readonly string[],
  options: Partial<SessionOptions> = {},
  editKillScript = (body: string): string => body,
): Session {
  const [program = '', ...args] = shell
  const open = (kill: SessionOptions['kill']): Session => {
    const child = spawn(program, args, { detached: true, stdio: ['pipe', 'pipe', 'pipe'] })
    return new Session(childChannel(child), { kill, ...longTimeouts, ...options })
  }
  return open(async (victim: KillTarget) => {
    const killer = open(async () => false)
    const script = killScript(victim)
    const outcome = await killer.run({ ...script, body: editKillScript(script.body) })
    await killer.close()
    return outcome.kind === 'exited' && outcome.code === 0
  })
}

/** Runs a script, and throws unless its outcome is `exited`. */
export async function exited(
  session: { run: (script: Script, options?: RunOptions) => Promise<Outcome | { kind: 'notStarted' }> },
  script: Script | string,
  options: RunOptions = {},
): Promise<{ code: number; stdout: string; stderr: string; bytes: Buffer; truncated: boolean }> {
  const outcome = await session.run(typeof script === 'string' ? { body: script } : script, options)
  if (outcome.kind !== 'exited') throw new Error(`expected an exit, got ${JSON.stringify(outcome)}`)
  const { code, stdout, stderr, truncated } = outcome
  return { code, stdout: stdout.toString(), stderr: stderr.toString(), bytes: stdout, truncated }
}

/** Waits until a condition is true. Throws after 30 seconds. */
export async function eventually(condition: () => boolean): Promise<void> {
  const deadline = Date.now() + 30_000
  while (!condition()) {
    if (Date.now() > deadline) throw new Error('it did not come about within 30 s')
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
}
