import { type OptionRow, optionGroups } from '../app/options/option-table.js'
import { exitMeanings } from '../exit-codes.js'
import { commandOptions } from './command-options.js'
import { type CommandName, commandTable } from './command-table.js'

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
  return `Usage: tsplay -i INVENTORY [OPTIONS] PLAYBOOK...

Build and operate k3s and kubeadm clusters over SSH, or run Ansible's playbooks.

  tsplay init --server HOST --agent HOST   write inventory.yaml
  tsplay apply -i inventory.yaml           create or change the cluster
  tsplay -i inventory.yaml status.yaml     run a playbook
  tsplay doc                               list the playbooks

A playbook is looked for in the current directory, in ./playbooks, then among
the playbooks of tsplay.

Other commands (tsplay COMMAND --help):
${commandLines()}

${optionLines(optionGroups)}

Exit codes:
${exitCodeLines()}
`
}

function commandLines(): string {
  return Object.entries(commandTable)
    .map(([name, [, meaning]]) => `  ${name.padEnd(12)}${meaning}`)
    .join('\n')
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
