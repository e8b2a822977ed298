import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { publicRoles, shippedRoles } from '../../../scripts/docs/roles.js'

const repoRoot = new URL('../../../', import.meta.url)
const roles = shippedRoles()

/** Returns the fenced code blocks with their language, which is empty for commands. */
const blocksOf = (text: string) =>
  [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)].map(([, language, lines]) => ({
    language,
    lines: `${lines}`,
  }))

/** Whether a line runs a playbook: as a file, or as a shipped command. */
const runsPlaybook = (lines: string): boolean =>
  /^tsplay -i \S+ [a-z-]+\.yaml/m.test(lines) ||
  [...lines.matchAll(/^tsplay (\S+)/gm)].some(([, name]) => playbookCommand(name!) !== undefined)

describe.each(roles)('the README of %s', (role) => {
  const path = `roles/${role}/README.md`
  const text = readFileSync(new URL(path, repoRoot), 'utf8')

  it('says so if the role is internal', () => {
    expect(text.includes('This role is internal.')).toBe(!publicRoles.includes(role))
  })

  it('has a YAML or command-line example', () => {
    const examples = blocksOf(text).filter(({ language, lines }) =>
      language === 'yaml' ? /\w+: *\S/.test(lines) : runsPlaybook(lines),
    )
    expect(examples).not.toEqual([])
  })

  it('has exactly one non-empty section "What it leaves on a host"', () => {
    const [, section = '', ...others] = text.split(/^## What it leaves on a host$/m)
    expect(section.split(/^## /m)[0]!.trim()).toMatch(/\w{3}/)
    expect(others).toEqual([])
  })
})
