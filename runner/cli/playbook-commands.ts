import { join } from 'node:path'
import type { OptionRow } from '../app/options/option-table.js'
import { shippedFolder } from '../library/shipped-folder.js'
import type { PlaybookHeader } from '../playbook/header.js'
import { diskFiles } from '../syntax/files.js'
import { commandTable } from './command-table.js'
import { headerAt, shippedPlaybooks } from './playbook-docs.js'

/** A shipped playbook as a command. */
export interface PlaybookCommand {
  readonly name: string
  readonly playbook: string
  /** The header of the shipped playbook. It also applies to a user's copy, which may be older. */
  readonly header: PlaybookHeader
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

/** Returns the command of the shipped playbook NAME.yaml. `plan` is the first half of `apply`. */
export function playbookCommand(name: string): PlaybookCommand | undefined {
  if (!/^[a-z][a-z-]*$/.test(name) || Object.hasOwn(commandTable, name)) return undefined
  const playbook = `${name === 'plan' ? 'apply' : name}.yaml`
  const header = headerAt(join(shippedFolder('playbooks', diskFiles()), playbook))
  if (!header) return undefined
  const { yes, plan, out, markdown } = reviewOptions
  const flags = Object.fromEntries(
    [...(header.flags ?? [])].map(([flag, option]): [string, OptionRow] => [
      flag,
      { type: 'boolean', help: header.options.get(option)!.replace(/^true: /, '') },
    ]),
  )
  if (name === 'plan') {
    const options = { out, markdown, ...flags }
    return { name, playbook, header: { ...header, description: planDescription, plan: 'show' }, options }
  }
  const options = { ...(header.plan === 'ask' && { yes }), ...(name === 'apply' && { plan }), ...flags }
  return { name, playbook, header, options }
}

/** Lists the commands that run a shipped playbook, with their summaries. */
export const playbookCommands = (): (readonly [name: string, summary: string])[] =>
  [...shippedPlaybooks(), ['plan.yaml', planDescription.split('\n')[0]!] as const]
    .map(([file, summary]) => [file.replace(/\.yaml$/, ''), summary] as const)
    .filter(([name]) => !Object.hasOwn(commandTable, name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
