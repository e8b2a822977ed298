import { readFileSync } from 'node:fs'
import { placeholderOf } from '../../runner/cli/flags/table.js'
import { playbookCommand } from '../../runner/cli/playbook-commands.js'
import { withScreens } from './screens.js'

function optionTable(name: string): string {
  const rows = [...(playbookCommand(name)?.flags ?? [])].map(([variable, option]) => {
    const value = placeholderOf(option)
    const forms = [
      ...(option.argument ? [`${value}${option.several ? '...' : ''}`] : []),
      `--${option.flag}${value ? ` ${value}` : ''}`,
    ]
    const setting = value ? variable : `${variable}=${!option.flag.startsWith('no-')}`
    return `| \`${forms.join('`, `')}\` | \`${setting}\` | ${option.description} |\n`
  })
  return rows.length > 0 ? `| option | with \`-e\` | effect |\n|---|---|---|\n${rows.join('')}\n` : '\n'
}

/** Writes the options of each command, from the header of its playbook, after the first example of its section. */
export const commandsPage = (): string =>
  `${withScreens(readFileSync(new URL('../../docs/cluster-commands.md', import.meta.url), 'utf8'))
    .replace(
      /^(### (.+)\n[\s\S]*?^```\n[\s\S]*?^```\n)(?:\|.*\n)*\n*/gm,
      (_, start: string, name: string) => start + optionTable(name),
    )
    .trimEnd()}\n`
