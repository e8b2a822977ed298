import { type OptionRow, optionGroups } from '../../app/options/option-table.js'
import { exitMeanings } from '../../exit-codes.js'
import { readVersion } from '../../version.js'
import { commandTable } from '../command-table.js'
import { argumentSynopsis } from '../flags/table.js'
import { playbookCommand, playbookCommands } from '../playbook-commands.js'

/** Generates the man page from the same tables as the help. */
export function manPage(): string {
  const commands = Object.entries(commandTable).map(([name, [words, meaning]]) =>
    entry(bold(`tsplay ${name}`) + (words && ` ${roff(words)}`), meaning),
  )
  const options = Object.entries(optionGroups).map(
    ([title, group]) => `.SS ${roff(title)}\n${optionEntries(group)}`,
  )
  const codes = Object.entries(exitMeanings).map(([code, meaning]) => entry(bold(code), meaning))
  return `.TH TSPLAY 1 "" "tsplay ${readVersion()}" "User Commands"
.SH NAME
tsplay \\- run playbooks on hosts over SSH
.SH SYNOPSIS
${bold('tsplay')} \\fICOMMAND\\fR [\\-i \\fIINVENTORY\\fR] [\\fIOPTIONS\\fR]
.br
${bold('tsplay')} \\-i \\fIINVENTORY\\fR [\\fIOPTIONS\\fR] \\fIPLAYBOOK\\fR...
.SH DESCRIPTION
Runs Ansible's playbooks and roles in parallel over SSH, and those that tsplay ships to build and operate k3s and kubeadm clusters.
A playbook is looked for in the current directory, in ./playbooks, then among the playbooks of tsplay.
.SH COMMANDS
Each of these runs a playbook of tsplay. Without \\-i, they use ./inventory.yaml. Those with \\-\\-yes show their plan and ask.
${playbookCommands()
  .map(([name]) => playbookEntry(name))
  .join('')}.SH OTHER COMMANDS
${commands.join('')}.SH OPTIONS
${options.join('')}.SH EXIT STATUS
${codes.join('')}`
}

function playbookEntry(name: string): string {
  const { header, flags, options } = playbookCommand(name)!
  const rows = optionEntries(options)
  const head = `${bold(`tsplay ${name}`)} ${argumentSynopsis(flags)}`.trim()
  return `${entry(head, header.description)}${rows && `.RS\n${rows}.RE\n`}`
}

const optionEntries = (table: Readonly<Record<string, OptionRow>>): string =>
  Object.entries(table)
    .map(([name, { short, value, help }]) =>
      entry(
        `${short ? `${bold(`-${short}`)}, ` : ''}${bold(`--${name}`)}${value ? ` \\fI${roff(value)}\\fR` : ''}`,
        help,
      ),
    )
    .join('')

const entry = (head: string, text: string): string => `.TP\n${head}\n${roff(text)}\n`
const bold = (text: string): string => `\\fB${roff(text)}\\fR`

/** Escapes text for roff. */
const roff = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^([.'])/gm, '\\&$1')
