import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { optionTable } from '../../app/options/option-table.js'
import { readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { parseArguments } from '../arguments.js'
import { optionLines } from '../help.js'
import type { RunRequest } from '../start-run.js'

const applyOptions = {
  yes: { type: 'boolean', help: 'do not ask; this accepts no loss of data' },
  prune: { type: 'boolean', help: 'also remove the nodes that left the inventory' },
} as const

export const applyTable = { ...optionTable, ...applyOptions }

/** With these options, the run would not be the one that was shown. */
const refusedOptions = ['on', 'shard', 'resume', 'step', 'start-at-task', 'tags', 'skip-tags'] as const

const help = (): string => `Usage: tsplay apply -i INVENTORY [OPTIONS]

Show the plan, ask, and make the cluster match the inventory. Without a yes,
nothing is changed, and the exit code is 3.

${optionLines({ Options: applyOptions })}

It also takes the options of a run, such as --check, --diff, --limit and -e.
tsplay doc apply.yaml lists the variables for -e.
`

/** Converts `tsplay apply` into a reviewed run of apply.yaml. @throws InputError */
export function applyRun(argv: readonly string[]): RunRequest {
  const { values, positionals } = parseArguments('tsplay apply', argv, applyTable)
  const { yes, prune, ...given } = values
  if (positionals.length > 0)
    throw usage(`tsplay apply takes no playbook, but got ${positionals[0]}`, 'tsplay apply -i inventory.yaml')
  const refused = refusedOptions.find((name) => given[name] !== undefined)
  if (refused) throw usage(`--${refused} cannot be used with tsplay apply`)
  const options = readOptions(given, ['apply.yaml'], readAnsibleSettings(process.env, process.cwd()))
  const extraVars = new Map<string, unknown>(prune ? [['prune_nodes', true]] : [])
  return { options: { ...options, extraVars, review: options.check ? undefined : yes ? 'yes' : 'ask' }, help }
}
