import { type OptionRow, optionGroups, optionTable } from '../app/options/option-table.js'
import { exitMeanings } from '../exit-codes.js'
import { commandHints } from './command-hints.js'
import { commandOptions } from './command-options.js'
import { type CommandName, commandTable } from './command-table.js'
import { defaultInventory } from './default-inventory.js'
import { type PlaybookCommand, playbookCommands } from './playbook-commands.js'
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

/** Generates `tsplay --help` from the option table. */
export function helpPage(): string {
  return `Usage: tsplay COMMAND [-i INVENTORY] [OPTIONS]
       tsplay -i INVENTORY [OPTIONS] PLAYBOOK...

Build and operate k3s and kubeadm clusters over SSH, or run Ansible's playbooks.

  tsplay init --server HOST --agent HOST   write inventory.yaml
  tsplay apply                             show the plan, ask, and apply it
  tsplay status                            show the nodes and their problems

Commands (tsplay COMMAND --help). Without -i, they use ./inventory.yaml:
${definitionLines(playbookCommands())}

Other commands:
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
tsplay --help lists them.`

/** Generates `tsplay NAME --help` from the header of the playbook. */
export function playbookCommandHelp({ name, header, options }: PlaybookCommand): string {
  const asCommands = commandHints()
  const flagged = [...(header.flags?.values() ?? [])]
  const variables = [...header.options].flatMap(([option, meaning]) =>
    flagged.includes(option) ? [] : [[option, asCommands(meaning)] as const],
  )
  const inventory = { ...optionTable.inventory, help: `the inventory (./${defaultInventory})` }
  const parts = [
    `Usage: tsplay ${name} [OPTIONS]${variables.length > 0 ? ' [-e VARIABLE=VALUE]...' : ''}`,
    wrapText(asCommands(header.description.replaceAll('\n', ' ')), 0),
    header.plan === 'ask' &&
      'Before a change, it shows the plan and asks. Without a yes, the exit code is 3.',
    optionLines({ Options: { inventory, ...options } }),
    variables.length > 0 && `Variables:\n${definitionLines(variables)}`,
    runOptionsNote,
  ]
  return `${parts.filter(Boolean).join('\n\n')}\n`
}

/** Generates `tsplay PLAYBOOK... --help`. If no playbook has a description, this is the general help. */
export function playbookHelp(names: readonly string[], cwd: string): string {
  const pages = names.flatMap((name) => {
    const header = findHeader(name, cwd)
    return header?.description ? playbookText(name, header) : []
  })
  return pages.length > 0 ? `${pages.join('\n')}\n${runOptionsNote}\n` : helpPage()
}

const notes: Partial<Record<CommandName, string>> = {
  config: 'It takes the options of a run, which tsplay --help lists.',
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
