import { joinWords } from '../../../runner/modules/kit/shell-words.js'
import { inTerminal } from '../../support/terminal.js'
import { program } from '../program.js'
import { run } from '../run.js'
import { root } from './play.js'

const timeoutMs = 280_000

/** The lines that a user sees of a run. */
export interface Shown {
  readonly code: number | null
  readonly lines: readonly string[]
  /** The numbered steps of the plan, and those that the run has ticked. */
  readonly steps: readonly string[]
  readonly ticked: readonly string[]
}

function shownOf(code: number | null, text: string): Shown {
  const lines = text.trimEnd().split('\n')
  const matches = (pattern: RegExp): string[] => lines.flatMap((line) => pattern.exec(line)?.[1] ?? [])
  return { code, lines, steps: matches(/^ {2}(\d+\. .*)/), ticked: matches(/^✔ (\d+\. .*?) {2}/) }
}

/** Runs `tsplay -i INVENTORY cluster.yaml` with its default output. */
export async function showCluster(
  place: 'pipe' | 'terminal',
  inventory: string,
  ...more: string[]
): Promise<Shown> {
  const args = [program, '-i', inventory, 'cluster.yaml', '--journal=none', ...more]
  if (place === 'pipe') {
    const { code, stdout, stderr } = await run('env', ['-u', 'GITHUB_ACTIONS', process.execPath, ...args], {
      cwd: root,
      timeoutMs,
    })
    return shownOf(code, stderr + stdout)
  }
  const env = { HOME: process.env.HOME, PATH: process.env.PATH }
  const { code, screen } = await inTerminal(joinWords([process.execPath, ...args]), {
    cwd: root,
    env,
    answers: [],
    timeoutMs,
  })
  return shownOf(code, screen)
}
