import { existsSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { optionTable } from '../../app/options/option-table.js'
import { type AppOptions, readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { diskFiles } from '../../syntax/files.js'
import { parseArguments } from '../arguments.js'
import { commandHints } from '../command-hints.js'
import { noInventory, withDefaultInventory } from '../default-inventory.js'
import { playbookCommandHelp } from '../help.js'
import type { PlaybookCommand, reviewOptions } from '../playbook-commands.js'
import { playbookPath } from '../playbook-docs.js'
import type { RunRequest } from '../start-run.js'

/** With these options, the run would not be the one that was shown. */
const refusedOptions = ['on', 'shard', 'resume', 'step', 'start-at-task', 'tags', 'skip-tags'] as const

/** Advice for the options of other commands, and for variables that are written as options. */
function optionHints({ name, header }: PlaybookCommand): Record<string, string> {
  const variables = [...header.options].map(([option, meaning]) => [
    option.replaceAll('_', '-'),
    `use -e ${option}=${/^(true|false):/.exec(meaning)?.[1] ?? 'VALUE'}`,
  ])
  const instead = header.options.has('confirm')
    ? 'use -e confirm=NAME, with the name of the cluster'
    : `tsplay ${name} --help lists its options`
  return {
    yes: `tsplay ${name} does not ask for a yes: ${instead}`,
    plan: 'only tsplay apply takes a saved plan',
    markdown: 'only tsplay plan writes Markdown',
    ...Object.fromEntries(variables),
  }
}

function parse(command: PlaybookCommand, argv: readonly string[], cwd: string) {
  const { name, playbook, header } = command
  const table = { ...optionTable, ...command.options } as typeof optionTable & typeof reviewOptions
  const { values, positionals } = parseArguments(`tsplay ${name}`, argv, table, optionHints(command))
  const { yes, plan, out, markdown, ...given } = values
  if (positionals.length > 0)
    throw usage(
      `tsplay ${name} takes no playbook or other argument, but got ${positionals[0]}`,
      `tsplay ${name} --help lists the options`,
    )
  const asks = header.plan === 'ask'
  const refused = (asks || name === 'plan') && refusedOptions.find((each) => given[each] !== undefined)
  if (refused) throw usage(`--${refused} cannot be used with tsplay ${name}`)
  const empty = Object.entries({ plan, out, markdown }).find(([, file]) => file === '')
  if (empty) throw usage(`--${empty[0]} needs the name of a file`)
  if (plan !== undefined && given.check) throw usage('--plan and --check cannot be used together')
  const ansible = readAnsibleSettings(process.env, cwd)
  const run = readOptions({ ...given, ...(name === 'plan' && { check: true }) }, [playbook], ansible)
  const flags = [...(header.flags ?? [])].filter(([flag]) => Object.hasOwn(given, flag))
  const consent = yes || plan !== undefined ? 'yes' : 'ask'
  const options: AppOptions = {
    ...run,
    extraVars: new Map(flags.map(([, option]) => [option, true])),
    review: run.check ? header.plan && 'show' : asks ? consent : undefined,
    planFile: plan,
    planOut: out,
    planMarkdown: markdown,
    isBrief: true,
  }
  return { options, typedInventories: given.inventory }
}

/** Converts `tsplay NAME` into a run of its playbook. @throws InputError */
export function playbookRun(command: PlaybookCommand, argv: readonly string[], cwd: string): RunRequest {
  const { options: parsed, typedInventories } = parse(command, argv, cwd)
  if (parsed.help || parsed.version) return { options: parsed, help: () => playbookCommandHelp(command) }
  const { options, notes } = withDefaultInventory(parsed, cwd)
  const path = playbookPath(command.playbook, cwd)!
  if (dirname(path) !== shippedFolder('playbooks', diskFiles()))
    notes.push(`Using ./${relative(cwd, path)} instead of the shipped playbook`)
  else if (options.inventories.length === 0 && !options.syntaxCheck) throw noInventory(command.name)
  const folders = [cwd, ...options.inventories.map((source) => dirname(resolve(cwd, source)))]
  const isOwnFile = (name: string): boolean => folders.some((folder) => existsSync(resolve(folder, name)))
  return { options, notes, rewriteHints: commandHints(typedInventories, isOwnFile) }
}
