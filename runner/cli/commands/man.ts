import { type OptionRow, optionGroups } from '../../app/options/option-table.js'
import { exitMeanings } from '../../exit-codes.js'
import { readVersion } from '../../version.js'
import { commandTable } from '../command-table.js'

/** Generates the man page from the same tables as the help. */
export function manPage(): string {
  const commands = Object.entries(commandTable).map(([name, [words, meaning]]) =>
    entry(bold(`tsplay ${name}`) + (words && ` ${roff(words)}`), meaning),
  )
  const options = Object.entries(optionGroups).map(([title, group]) => {
    const rows = Object.entries<OptionRow>(group).map(([name, { short, value, help }]) =>
      entry(
        `${short ? `${bold(`-${short}`)}, ` : ''}${bold(`--${name}`)}${value ? ` \\fI${roff(value)}\\fR` : ''}`,
        help,
      ),
    )
    return `.SS ${roff(title)}\n${rows.join('')}`
  })
  const codes = Object.entries(exitMeanings).map(([code, meaning]) => entry(bold(code), meaning))
  return `.TH TSPLAY 1 "" "tsplay ${readVersion()}" "User Commands"
.SH NAME
tsplay \\- run playbooks on hosts over SSH
.SH SYNOPSIS
${bold('tsplay')} \\-i \\fIINVENTORY\\fR [\\fIOPTIONS\\fR] \\fIPLAYBOOK\\fR...
.SH DESCRIPTION
Runs Ansible's playbooks and roles in parallel over SSH, and those that tsplay ships to build and operate k3s and kubeadm clusters.
A playbook is looked for in the current directory, in ./playbooks, then among the playbooks of tsplay.
.SH COMMANDS
${commands.join('')}.SH OPTIONS
${options.join('')}.SH EXIT STATUS
${codes.join('')}`
}

const entry = (head: string, text: string): string => `.TP\n${head}\n${roff(text)}\n`
const bold = (text: string): string => `\\fB${roff(text)}\\fR`

/** Escapes text for roff. */
const roff = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^([.'])/gm, '\\&$1')
