import { type OptionRow, optionGroups, optionTable } from '../app/options/option-table.js'
import { exitMeanings } from '../exit-codes.js'
import { commandOptions } from './command-options.js'
import { type CommandName, commandTable } from './command-table.js'
import { defaultInventory } from './default-inventory.js'
import { argumentSynopsis } from './flags/table.js'
import { type PlaybookCommand, playbookCommand, playbookCommands } from './playbook-commands.js'
import { findHeader, playbookText } from './playbook-docs.js'

type Table = Readonly<Record<string, OptionRow>>

/** Formats groups of options, with a title per group and a line per option. */
export function optionLines(groups: Readonly<Record<string, Table>>): string {
  const formatFlags = (name: string, { short, value, bare }: OptionRow): string =>
    `  ${short ? `-${short}, ` : '    '}--${name}${value ? ` ${bare ? `[${value}]` : value}` : ''}`
  const rows = Object.values(groups).flatMap((table) => Object.entries(table))
  const width = Math.max(...rows.map(([name, row]) => formatFlags(name, row).length))
  return Object.entries(groups)
    .map(([title, table]) => {
      const lines = Object.entries(table).map(
        ([name, row]) => `${formatFlags(name, row).padEnd(width)}  ${wrapText(row.help, width + 2)}`,
      )
      return [`${title}:`, ...lines].join('\n')
    })
    .join('\n\n')
}

/** Wraps text for an 80-column terminal, and indents continuation lines to match the first. */
function wrapText(text: string, indent: number): string {
  const line = new RegExp(`(.{1,${80 - indent}})(?: |$)`, 'g')
  return [...text.matchAll(line)].map(([, words]) => words).join(`\n${' '.repeat(indent)}`)
}

/** Generates `tsplay --help`: the commands by task, on one screen. */
export function helpPage(): string {
  const listed = playbookCommands()
    .map(([name, summary]) => ({ name, summary, ...playbookCommand(name)!.header.listed! }))
    .sort((a, b) => a.at - b.at)
  const rows = [
    { ...listed[0]!, name: 'init', summary: 'Writes an inventory for a new or a running cluster.' },
    ...listed,
  ]
  const width = Math.max(...rows.map(({ name }) => name.length))
  const groups = [...Map.groupBy(rows, ({ under }) => under)].map(
    ([title, group]) =>
      `${title}:\n${definitionLines(group.map(({ name, summary }) => [name.padEnd(width), summary]))}`,
  )
  const tools = [...Object.keys(commandTable).filter((name) => name !== 'init'), 'version']
  return `Usage: tsplay COMMAND [OPTIONS]         operate the cluster of ./${defaultInventory}
       tsplay -i INVENTORY PLAYBOOK...  run playbooks, also those of Ansible

${groups.join('\n\n')}

Tools: ${wrapText(tools.join(', '), 7)}

tsplay help COMMAND   the options of a command, with examples
tsplay help options   the tools, the options of every run, and the exit codes
`
}

/** Generates `tsplay help options` from the option table. */
export function optionsPage(): string {
  return `Usage: tsplay COMMAND [-i INVENTORY] [OPTIONS]
       tsplay -i INVENTORY [OPTIONS] PLAYBOOK...

Tools:
${definitionLines(Object.entries(commandTable).map(([name, [, meaning]]) => [name, meaning]))}

A playbook is looked for in the current directory, in ./playbooks, then among
the playbooks of tsplay.

${optionLines(optionGroups)}

Exit codes:
${exitCodeLines()}
`
}

function definitionLines(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([name]) => name.length))
  return rows.map(([name, text]) => `  ${name.padEnd(width)}  ${wrapText(text, width + 4)}`).join('\n')
}

const runOptionsNote = `It also takes the options of a run, such as --check, --diff, --limit and -v:
tsplay help options lists them.`

/** Generates `tsplay NAME --help` from the header of the playbook. */
export function playbookCommandHelp({ name, header, flags, options }: PlaybookCommand): string {
  const inventory = { ...optionTable.inventory, help: `the inventory (./${defaultInventory})` }
  const parts = [
    `Usage: tsplay ${name} ${argumentSynopsis(flags)}[OPTIONS]`,
    wrapText(header.description.replaceAll('\n', ' '), 0),
    header.plan === 'ask' &&
      'Before a change, it shows the plan and asks. Without a yes, the exit code is 3.',
    header.plan === 'confirm' && 'In a terminal, it shows the plan and asks for the name of the cluster.',
    header.examples?.map((line) => `  ${line}`).join('\n'),
    optionLines({ Options: { ...options, inventory } }),
    runOptionsNote,
  ]
  return `${parts.filter(Boolean).join('\n\n')}\n`
}

/** Generates `tsplay PLAYBOOK... --help`. If no playbook has a description, it lists the options of a run. */
export function playbookHelp(names: readonly string[], cwd: string): string {
  const pages = names.flatMap((name) => {
    const header = findHeader(name, cwd)
    return header?.description ? playbookText(name, header) : []
  })
  return pages.length > 0 ? `${pages.join('\n')}\n${runOptionsNote}\n` : optionsPage()
}

const notes: Partial<Record<CommandName, string>> = {
  config: 'It takes the options of a run, which tsplay help options lists.',
  unlock: 'It also takes the options of a run, such as -u and --private-key.',
  vault: `  tsplay vault encrypt|decrypt|view|edit|create FILE...
  tsplay vault rekey FILE... --new-vault-password-file FILE
  tsplay vault encrypt-string [--name NAME] [TEXT]`,
  compat: `It contacts no host, but it runs code of the project on this machine: inventory
programs and plugins, vault password scripts, the TypeScript of all roles, Python
plugins, and lookups such as pipe in the names of imports. So does --syntax-check.`,
}

/** Generates the help for a subcommand that has no dedicated help page. */
export function commandHelp(name: CommandName): string {
  const [words, meaning] = commandTable[name]
  const options = (commandOptions as Partial<Record<CommandName, Table>>)[name]
  const parts = [
    `Usage: tsplay ${name} ${words}`.trim(),
    `${meaning[0]!.toUpperCase()}${meaning.slice(1)}.`,
    notes[name],
    options && optionLines({ Options: options }),
  ]
  return `${parts.filter(Boolean).join('\n\n')}\n`
}

function exitCodeLines(): string {
  return Object.entries(exitMeanings)
    .map(([code, meaning]) => `  ${code.padStart(3)}  ${meaning}`)
    .join('\n')
}
