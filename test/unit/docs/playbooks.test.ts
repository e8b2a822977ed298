import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { optionTable } from '../../../runner/app/options/option-table.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { type ArgumentOption, checkOption } from '../../../runner/modules/control/validate-argument-spec.js'
import { playbookVariables } from '../../../runner/run-names.js'
import { optionsOf, shippedRoles } from '../../../scripts/docs/roles.js'

const repoRoot = new URL('../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, repoRoot), 'utf8')
const playbooks = readdirSync(new URL('playbooks/', repoRoot)).filter((name) => name.endsWith('.yaml'))
const roles = shippedRoles()
const commands = read('docs/commands.md')
const sources = read('docs/contributing/sources.md')
const pagesOf = (names: string): string =>
  names
    .split(' ')
    .map((name) => read(`docs/${name}.md`))
    .join('')
const settings = pagesOf('configure hosts networks firewall scale upgrade')
const guides = settings + pagesOf('operate apply plan objects backup recover troubleshoot kubeadm')

const options = new Map<string, ArgumentOption>(roles.flatMap((role) => Object.entries(optionsOf(role))))

it('docs/commands.md lists each shipped playbook once, and links to a page that shows it', () => {
  const rows = [...commands.matchAll(/^\| \[.*\]\(([\w.]+).*\) \| (.*) \|$/gm)]
  const listed = rows.flatMap(([, page, names]) => names!.match(/[a-z-]+/g)!.map((name) => ({ page, name })))
  const ofPlaybooks = listed.filter(({ name }) => !['init', 'plan'].includes(name))
  expect(ofPlaybooks.map(({ name }) => `${name}.yaml`).toSorted()).toEqual(playbooks.toSorted())
  expect(ofPlaybooks.filter(({ page, name }) => !read(`docs/${page}`).includes(`tsplay ${name}`))).toEqual([])
})

it('docs/commands.md lists the commands that ask', () => {
  const listed = /These ask:.*/.exec(read('docs/commands.md'))![0].match(/[a-z-]+(?=`)/g)!
  const asking = playbooks.filter((name) => /^ {2}plan: ask$|\basks: true\b/m.test(read(`playbooks/${name}`)))
  expect(listed.map((name) => `${name}.yaml`)).toEqual(asking.toSorted())
})

it('all roles and files in docs/contributing/sources.md exist', () => {
  const [ofCommands = '', , ofFiles = ''] = sources.split(/^## /m).slice(1)
  const citedRoles = [...ofCommands.matchAll(/^\|.*\|(.*)\|$/gm)].flatMap(
    ([, list]) => list!.match(/\w+(?=`)/g) ?? [],
  )
  expect(citedRoles.length).toBeGreaterThan(20)
  expect(citedRoles.filter((name) => !roles.includes(name))).toEqual([])
  const files = ofFiles.match(/(?<=`)\w+\/(?:tasks|files|library)\/[\w./-]+(?=`)/g)!
  expect(files.length).toBeGreaterThan(20)
  expect(files.filter((file) => !existsSync(new URL(`roles/${file}`, repoRoot)))).toEqual([])
})

it('the pages on settings refer only to existing playbooks, roles and variables', () => {
  const names = [...settings.matchAll(/`([a-z0-9]+(?:_[a-z0-9]+)+|[a-z-]+\.yaml)(?:: [^`]*)?`/g)].map(
    ([, name]) => `${name}`,
  )
  const known = [
    ...playbooks,
    ...roles,
    ...options.keys(),
    'config.yaml',
    'registries.yaml',
    'ansible_host',
    'group_vars',
  ]
  expect(names.length).toBeGreaterThan(50)
  expect(names.filter((name) => !known.includes(name))).toEqual([])
})

it('the guides use only flags that their commands have, and no -e in their place', () => {
  const text = guides + commands + read('README.md') + pagesOf('tutorial access adopt')
  const uses = [...text.matchAll(/\btsplay ([a-z-]+) ([^`\n#]*)/g)].flatMap(([line, name, words]) => {
    const command = playbookCommand(name!)
    if (!command) return []
    return [...words!.matchAll(/--([\w-]+)|-e (\w+)/g)].map(([, flag, variable]) => ({
      line,
      isRight: flag ? flag in { ...optionTable, ...command.options } : !command.flags.has(variable!),
    }))
  })
  expect(uses.length).toBeGreaterThan(50)
  expect(uses.filter(({ isRight }) => !isRight)).toEqual([])
})

/** Returns the variables in an example, which is either an inventory or a plain mapping of variables. */
function variablesIn(example: Readonly<Record<string, unknown>>): [string, unknown][] {
  return Object.entries(example).flatMap(([key, value]): [string, unknown][] => {
    const inner = (value ?? {}) as Record<string, unknown>
    if (key === 'hosts') return Object.values(inner).flatMap((host) => Object.entries(host ?? {}))
    if (key === 'children') return Object.values(inner).flatMap((group) => variablesIn(group as typeof inner))
    const isGroup = ['k3s_cluster', 'kubernetes', 'agent', 'vars'].includes(key)
    return isGroup ? variablesIn(inner) : [[key, value]]
  })
}

it('examples in the guides have values that the roles accept', () => {
  const examples = [...guides.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, text]) => parse(text!))
  const variables = examples.flatMap(variablesIn).filter(([name]) => name !== playbookVariables.ownNames)
  expect(variables.length).toBeGreaterThan(20)
  const problems = variables.flatMap(([name, value]) => {
    const option = options.get(name)
    return option ? checkOption(name, option, value) : [`${name} is no variable of a role`]
  })
  expect(problems).toEqual([])
})
