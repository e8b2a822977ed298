import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'

const root = join(import.meta.dirname, '../../..')
const source = ['roles', 'playbooks']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) =>
      join(root, folder, path),
    ),
  )
  .filter((path) => /\.(ts|yaml)$/.test(path))
  .map((path) => readFileSync(path, 'utf8'))
  .join('\n')

const found = (pattern: RegExp): string[] => [...source.matchAll(pattern)].map(([, word]) => word!)

it('each command that a role advises exists', () => {
  const names = found(
    /(?:(?:commandText|tsplayCommand)\('|\btext: .*,\s+command: (?!null|string)'?)([a-z-]+)(?='|, \w+:| \})/g,
  )
  expect(names.length).toBeGreaterThan(50)
  expect(names.filter((name) => !playbookCommand(name))).toEqual([])
})

it('no remedy has an option that loses data in its command', () => {
  const options = found(/(?:command: \S+|repeat: true),\s+options: (\{[^}]*\})/g)
  expect(options.length).toBeGreaterThan(5)
  expect(options.filter((each) => /\b(discard_\w+|force|confirm)\b/.test(each))).toEqual([])
})
