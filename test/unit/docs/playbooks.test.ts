import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { type ArgumentOption, checkOption } from '../../../runner/modules/control/validate-argument-spec.js'
import { optionsOf, shippedRoles } from '../../../scripts/docs/roles.js'

const repoRoot = new URL('../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, repoRoot), 'utf8')
const playbooks = readdirSync(new URL('playbooks/', repoRoot)).filter((name) => name.endsWith('.yaml'))
const roles = shippedRoles()
const commands = read('docs/cluster-commands.md')
const configure = read('docs/configure.md')

const options = new Map<string, ArgumentOption>(
  roles.flatMap((role) =>
    existsSync(new URL(`roles/${role}/meta/argument_specs.yaml`, repoRoot))
      ? Object.entries(optionsOf(role))
      : [],
  ),
)

it('docs/cluster-commands.md documents exactly the shipped playbooks, each once and with a command', () => {
  const documented = [...commands.matchAll(/^### (.+)$/gm)].map(([, name]) => `${name}.yaml`)
  expect(documented.toSorted()).toEqual(playbooks.toSorted())
  for (const section of commands.split(/^### /m).slice(1))
    expect(section).toMatch(new RegExp(`^tsplay (-i \\S+ )?${section.split('\n')[0]}\\b`, 'm'))
  for (const [, name] of commands.matchAll(/^tsplay (?:-i \S+ )?([a-z-]+)(?: -|\.yaml|$)/gm))
    expect([...playbooks, 'plan.yaml']).toContain(`${name}.yaml`)
})

it('each playbook declares the options documented in docs/cluster-commands.md', () => {
  for (const section of commands.split(/^### /m).slice(1)) {
    const name = `${section.split('\n')[0]}.yaml`
    const [{ description, options = {} }] = parse(read(`playbooks/${name}`))
    const shown = [...section.matchAll(/(?: -e |^\| `)(\w+)/gm)].map(([, option]) => option)
    expect(description, name).toMatch(/^.{20,110}\.$/m)
    expect(Object.keys(options), name).toEqual(expect.arrayContaining(shown))
  }
})

it('docs/commands.md lists the commands that ask', () => {
  const listed = /These ask:.*/.exec(read('docs/commands.md'))![0].match(/[a-z-]+(?=`)/g)!
  const asking = playbooks.filter((name) => /^ {2}plan: ask$/m.test(read(`playbooks/${name}`)))
  expect(listed.map((name) => `${name}.yaml`)).toEqual(asking.toSorted())
})

it('each role is named in docs/cluster-commands.md, docs/configure.md or roles/README.md', () => {
  const words = new Set(
    `${commands}${configure}${readFileSync(new URL('../../../roles/README.md', import.meta.url), 'utf8')}`.match(
      /\w+/g,
    ),
  )
  expect(roles.filter((role) => !words.has(role))).toEqual([])
})

it('all roles mentioned in docs/cluster-commands.md exist', () => {
  const citedRoles = [...commands.matchAll(/Roles?: (.*?)\.\n/gs)].flatMap(([, list]) => list!.match(/\w+/g)!)
  expect(citedRoles.length).toBeGreaterThan(20)
  expect(citedRoles.filter((name) => !roles.includes(name))).toEqual([])
})

it('docs/configure.md refers only to existing playbooks, roles and variables', () => {
  const names = [...configure.matchAll(/`([a-z0-9]+(?:_[a-z0-9]+)+|[a-z-]+\.yaml)(?:: [^`]*)?`/g)].map(
    ([, name]) => `${name}`,
  )
  const known = [...playbooks, ...roles, ...options.keys(), 'config.yaml', 'ansible_host']
  expect(names.length).toBeGreaterThan(50)
  expect(names.filter((name) => !known.includes(name))).toEqual([])
})

/** Returns the variables in an example, which is either an inventory or a plain mapping of variables. */
function variablesIn(example: Readonly<Record<string, unknown>>): [string, unknown][] {
  return Object.entries(example).flatMap(([key, value]): [string, unknown][] => {
    const inner = (value ?? {}) as Record<string, unknown>
    if (key === 'hosts') return Object.values(inner).flatMap((host) => Object.entries(host ?? {}))
    const isGroup = ['k3s_cluster', 'server', 'agent', 'children', 'vars'].includes(key)
    return isGroup ? variablesIn(inner) : [[key, value]]
  })
}

it('examples in docs/configure.md have values that the roles accept', () => {
  const examples = [...configure.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, text]) => parse(text!))
  const variables = examples.flatMap(variablesIn)
  expect(variables.length).toBeGreaterThan(20)
  const problems = variables.flatMap(([name, value]) => {
    const option = options.get(name)
    return option ? checkOption(name, option, value) : [`${name} is no variable of a role`]
  })
  expect(problems).toEqual([])
})
