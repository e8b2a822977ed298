import { documentedVariables } from '../../runner/library/role-options.js'
import { layerDocs } from '../../runner/vars/layers.js'
import { magicVariables } from '../../runner/vars/magic.js'
import { typeOf } from './roles.js'

/** Renders docs/variables.md: precedence, the variables that tsplay sets, and an index of all role variables. */
export function variablesPage(): string {
  const layers = Object.entries(layerDocs).map(([, meaning], index) => `| ${index + 1} | ${meaning} |`)
  const magic = Object.entries(magicVariables).map(([name, meaning]) => `| \`${name}\` | ${meaning} |`)
  const rows = [...documentedVariables()]
    .map(([name, { option, roles }]) => {
      const links = roles.map((role) => `[${role}](../roles/${role}/README.md)`)
      const place = String(option.context?.place ?? '')
      return `| \`${name}\` | ${typeOf(option)} | ${place} | ${firstSentence(option.description)} | ${links.join(', ')} |`
    })
    .toSorted()
  return `# Variables

\`tsplay explain -i inventory.yaml HOST VARIABLE\` prints the value of a variable, the file and line that set it, and the definitions that it overrides.
\`npm run docs\` writes this page.

## Precedence
As in Ansible: of two definitions, the one with the higher number wins.

| | source |
|---|---|
${layers.join('\n')}

## Set by tsplay
No other definition replaces these.

| variable | meaning |
|---|---|
${magic.join('\n')}

## Variables of the roles
Set them in the inventory or with \`-e\`. The README of the role has the default. A variable with a place has no effect elsewhere.

| variable | type | place | meaning | role |
|---|---|---|---|---|
${rows.join('\n')}
`
}

function firstSentence(description: string | readonly string[] | undefined): string {
  const text = [description ?? ''].flat().join(' ').replace(/\s+/g, ' ').replaceAll('|', '\\|')
  return /^.*?\.(?=\s|$)/.exec(text)?.[0] ?? text
}
