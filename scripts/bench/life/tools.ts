import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { runAnsible } from '../ansible.js'
import { type Finished, runProcess } from '../process.js'

/** `cpuSeconds` includes the programs that the command has started and waited for. */
export interface Sample {
  readonly seconds: number
  readonly cpuSeconds: number
}

const timeoutMs = 1_200_000

/** The arguments of `sh` that run a command, and then print its CPU time. */
const timed = (argv: readonly string[]): string[] => ['-c', '"$@" && times', 'sh', ...argv]

function sampleOf({ seconds, stdout }: Finished): Sample {
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2)
  return {
    seconds,
    cpuSeconds: times.reduce((sum, [, minutes, rest]) => sum + 60 * Number(minutes) + Number(rest), 0),
  }
}

/** Runs a command in a terminal. @throws Error if it fails */
export async function measure(argv: readonly string[], cwd: string): Promise<Sample> {
  const options = { cwd, hasTerminal: true, env: { TSPLAY_JOURNAL: 'none' }, timeoutMs }
  return sampleOf(await runProcess(['sh', ...timed(argv)], options))
}

export const isAnsible = (checkout: string): boolean => existsSync(join(checkout, 'playbooks/site.yml'))

/** Runs in the checkout, because roles in the current directory would override its own. */
export const tsplay = (checkout: string, inventory: string, args: readonly string[]): Promise<Sample> =>
  measure([process.execPath, join(checkout, 'dist/runner/cli.cjs'), ...args, '-i', inventory], checkout)

export async function ansible(checkout: string, inventory: string, playbook: string): Promise<Sample> {
  const argv = ['ansible-playbook', '-i', inventory, join(checkout, 'playbooks', playbook)]
  const env = { ANSIBLE_ROLES_PATH: join(checkout, 'roles') }
  return sampleOf(await runAnsible(timed(argv), { forks: 5, program: 'sh', env, timeoutMs }))
}
