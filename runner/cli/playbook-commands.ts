import type { OptionRow } from '../app/options/option-table.js'
import type { PlaybookHeader } from '../playbook/header.js'
import { commandTable } from './command-table.js'
import { replacedFlags } from './flags/replaced.js'
import { resultOutput } from './flags/result.js'
import { type Flags, flagRows, flagsOf } from './flags/table.js'
import { headerAt, playbookFlags, replacementOf, shippedPath, shippedPlaybooks } from './playbook-docs.js'

/** A shipped playbook as a command. */
export interface PlaybookCommand {
  readonly name: string
  readonly playbook: string
  /** The header of the shipped playbook. It also applies to a user's replacement. */
  readonly header: PlaybookHeader
  readonly flags: Flags
  /** The options in addition to those of a run. */
  readonly options: Readonly<Record<string, OptionRow>>
}

export const reviewOptions = {
  yes: { type: 'boolean', help: 'do not ask; this accepts no loss of data' },
  plan: {
    type: 'string',
    value: 'FILE',
    help: 'apply this saved plan without a question; repeat its other options',
  },
  out: { type: 'string', value: 'FILE', help: 'save the plan, for tsplay apply --plan FILE' },
  markdown: { type: 'string', value: 'FILE', help: 'write the plan as Markdown; -: to standard output' },
} as const

const planDescription = `Shows what tsplay apply would change. Changes nothing.
With --fail-on-change, the exit code is 3 if the plan has a change.`

/**
 * Returns the command of the shipped playbook NAME.yaml. `plan` is the first half of `apply`.
 * @param cwd where to look for a user's replacement, which may declare more flags
 */
export function playbookCommand(name: string, cwd?: string): PlaybookCommand | undefined {
  if (!/^[a-z][a-z-]*$/.test(name) || Object.hasOwn(commandTable, name)) return undefined
  const playbook = `${name === 'plan' ? 'apply' : name}.yaml`
  const header = headerAt(shippedPath(playbook))
  if (!header) return undefined
  const { yes, plan, out, markdown } = reviewOptions
  const copy = cwd && replacementOf(playbook, cwd)
  const flags = copy ? replacedFlags(flagsOf(header), playbookFlags(copy, cwd)) : flagsOf(header)
  if (name === 'plan') {
    const listed = { under: header.listed!.under, at: header.listed!.at - 1 }
    const examples = ['tsplay plan', 'tsplay plan --out plan.json']
    const output = { ...resultOutput, help: 'json: print the plan as JSON' }
    const own = { ...header, description: planDescription, plan: 'show', listed, examples } as const
    return { name, playbook, header: own, flags, options: { out, markdown, output, ...flagRows(flags) } }
  }
  const options = {
    ...flagRows(flags),
    ...(header.hasResult && { output: resultOutput }),
    ...(((header.plan && header.plan !== 'show') || [...flags.values()].some(({ asks }) => asks)) && { yes }),
    ...(name === 'apply' && { plan }),
  }
  return { name, playbook, header, flags, options }
}

/** Lists the commands that run a shipped playbook, with their summaries. */
export const playbookCommands = (): (readonly [name: string, summary: string])[] =>
  [...shippedPlaybooks(), ['plan.yaml', planDescription.split('\n')[0]!] as const]
    .map(([file, summary]) => [file.replace(/\.yaml$/, ''), summary] as const)
    .filter(([name]) => !Object.hasOwn(commandTable, name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
