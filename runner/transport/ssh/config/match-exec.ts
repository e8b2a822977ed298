import { spawnSync } from 'node:child_process'

/** Prevents a command that waits on an unreachable network from blocking the run. */
const timeoutMs = 10_000

/**
 * Returns a function that runs `Match exec` commands as ssh does: in the user's shell, without input or output. Results are
 * cached per command. The function returns undefined if the command could not be started or timed out.
 */
export function matchCommands(): (command: string) => boolean | undefined {
  const known = new Map<string, boolean | undefined>()
  return (command) => {
    if (known.has(command)) return known.get(command)
    const shell = process.env.SHELL || '/bin/sh'
    const options = { stdio: 'ignore', timeout: timeoutMs, killSignal: 'SIGKILL' } as const
    const { status, error } = spawnSync(shell, ['-c', command], options)
    const result = error ? undefined : status === 0
    known.set(command, result)
    return result
  }
}
