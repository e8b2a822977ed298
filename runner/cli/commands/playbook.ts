import { relative } from 'node:path'
import { readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { optionTable } from '../../app/options/option-table.js'
import { type AppOptions, readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { parseArguments } from '../arguments.js'
import { commandForm } from '../command-hints.js'
import { noInventory, withDefaultInventory } from '../default-inventory.js'
import { flagHints, withFlags } from '../flags/read.js'
import { checkDeclared } from '../flags/replaced.js'
import { resultFormat, resultOutput } from '../flags/result.js'
import { argumentOf, parserRows, placeholderOf } from '../flags/table.js'
import { playbookCommandHelp } from '../help.js'
import type { PlaybookCommand, reviewOptions } from '../playbook-commands.js'
import { playbookFlags, playbookPath, replacementOf, shippedPath } from '../playbook-docs.js'
import type { RunRequest } from '../start-run.js'

/** With these options, the run would not be the one that was shown. */
const refusedOptions = ['on', 'shard', 'resume', 'step', 'start-at-task', 'tags', 'skip-tags'] as const

/** Advice for the options of other commands. */
function optionHints({ name, flags, options }: PlaybookCommand): Record<string, string> {
  const confirm = flags.get('confirm')
  return {
    yes: confirm
      ? `a yes accepts no loss of data: in a script, --${confirm.flag} takes the name of the cluster`
      : `tsplay ${name} does not ask for a yes`,
    plan: 'only tsplay apply takes a saved plan',
    o: `tsplay ${name} has no result to print; --output jsonl prints its events`,
    json: 'output' in options ? 'did you mean -o json?' : '--output jsonl prints the events of a run',
    markdown: 'only tsplay plan writes Markdown',
    ...flagHints(flags),
  }
}

/** @throws InputError if the command has too many arguments */
function checkArguments(words: readonly string[], { name, flags, header }: PlaybookCommand): void {
  const argument = argumentOf(flags)
  if (argument?.several || words.length <= (argument ? 1 : 0)) return
  const takes = argument ? `takes one ${placeholderOf(argument)}` : 'does not take an argument'
  const example = header.examples?.find((line) => line !== `tsplay ${name}`)
  throw usage(
    `tsplay ${name} ${takes}, but got ${words.join(' ')}`,
    example ? `for example: ${example}` : `tsplay ${name} --help lists the options`,
  )
}

function parse(command: PlaybookCommand, argv: readonly string[], cwd: string) {
  const { name, playbook, header, flags } = command
  const table = { ...parserRows(flags), ...optionTable, ...command.options } as typeof optionTable &
    typeof reviewOptions
  const { values, positionals } = parseArguments(`tsplay ${name}`, argv, table, optionHints(command))
  const { yes, plan, out, markdown, ...given } = values
  checkArguments(positionals, command)
  const [argument] = positionals
  if (given.version && argument !== undefined)
    throw usage('--version prints the version of tsplay', `did you mean tsplay ${name} ${argument}?`)
  const empty = Object.entries({ plan, out, markdown }).find(([, file]) => file === '')
  if (empty) throw usage(`--${empty[0]} needs the name of a file`)
  if (plan !== undefined && given.check) throw usage('--plan and --check cannot be used together')
  const ansible = readAnsibleSettings(process.env, cwd)
  const { hasResult = false } = header
  const hasJson = 'output' in command.options
  const planJson = name === 'plan' && given.output === 'json'
  if (planJson && markdown === '-')
    throw usage('--markdown - and --output json cannot be used together', 'write the Markdown to a file')
  if (hasJson && given.output !== undefined && !resultOutput.choices!.includes(given.output))
    throw usage(`--output must be one of ${resultOutput.choices!.join(', ')}, not '${given.output}'`)
  if (hasJson && given.output === 'json') given.output = 'auto'
  const run = withFlags(flags, { argv, values, operands: positionals, cwd }, () =>
    readOptions({ ...given, ...(name === 'plan' && { check: true }) }, [playbook], ansible),
  )
  const asksWith = [...flags].flatMap(([variable, option]) => (option.asks ? variable : []))
  const asks = header.plan === 'ask' || asksWith.some((variable) => run.extraVars.has(variable))
  const partial = refusedOptions.find((each) => given[each] !== undefined)
  if (partial && (asks || name === 'plan')) throw usage(`--${partial} cannot be used with tsplay ${name}`)
  if (yes && !asks && header.plan === 'show')
    throw usage(`--yes cannot be used here`, optionHints(command).yes)
  const consent = yes || plan !== undefined ? 'yes' : 'ask'
  const options: AppOptions = {
    ...run,
    review: run.check ? header.plan && 'show' : asks ? consent : undefined,
    asksWith,
    // A user's replacement may not name its confirmation.
    asksForName: header.plan === 'confirm' && !run.check && !partial && !replacementOf(playbook, cwd),
    result: resultFormat({ flags, hasResult }, run, values.output),
    planFile: plan,
    planOut: out,
    planMarkdown: markdown,
    planJson,
    isBrief: true,
    isInteractive: consent === 'ask',
  }
  return { options, typedInventories: given.inventory }
}

/** Returns the error for a run that cannot ask the question of its playbook. */
function missingOption({ name, flags }: PlaybookCommand): Error | undefined {
  const option = [...flags.values()].find(({ prompted }) => prompted)
  if (!option) return undefined
  const value = placeholderOf(option)
  return usage(
    `tsplay ${name} needs ${option.argument ? 'the argument' : `--${option.flag}`} ${value}, or an answer in a terminal`,
    `${value} is ${option.description}`,
  )
}

/** Plans show the names of nodes, which the inventory may not have. */
function limitHint({ name, flags }: PlaybookCommand): string {
  const way = argumentOf(flags)?.several
    ? `To name nodes, write tsplay ${name} NODE`
    : 'tsplay status shows the host of each node'
  return `--limit takes hosts and groups of the inventory. ${way}`
}

/** Converts `tsplay NAME` into a run of its playbook. @throws InputError */
export function playbookRun(command: PlaybookCommand, argv: readonly string[], cwd: string): RunRequest {
  const { options: parsed, typedInventories } = parse(command, argv, cwd)
  if (parsed.help || parsed.version) return { options: parsed, help: () => playbookCommandHelp(command) }
  const copy = replacementOf(command.playbook, cwd)
  if (copy)
    checkDeclared(command.flags, playbookFlags(copy, cwd), parsed.extraVars, `./${relative(cwd, copy)}`)
  const path = copy ?? shippedPath(command.playbook)
  // By its name alone, the run would find a file that is no playbook.
  const playbooks = playbookPath(command.playbook, cwd) === path ? parsed.playbooks : [path]
  const { options, notes } = withDefaultInventory({ ...parsed, playbooks }, cwd)
  if (copy) notes.push(`Using ./${relative(cwd, copy)} instead of the shipped playbook`)
  else if (options.inventories.length === 0 && !options.syntaxCheck) throw noInventory(command.name)
  const unanswered = copy ? undefined : missingOption(command)
  return {
    options,
    notes,
    unanswered,
    limitHint: copy ? undefined : limitHint(command),
    commandForm: commandForm(command.name, typedInventories),
  }
}
