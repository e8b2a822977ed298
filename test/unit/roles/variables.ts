import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { parse } from 'yaml'
import { constant } from '../../../runner/expression/index.js'
import type { MappingNode } from '../../../runner/syntax/node.js'
import type { Layer } from '../../../runner/vars/layers.js'
import { createScope, type HostScope } from '../../../runner/vars/scope.js'
import { variablesFromNode } from '../../../runner/vars/variables.js'
import { library } from '../../support/library.js'
import { memoize } from '../../support/shipped-files.js'
import { read } from '../syntax/support.js'

const folder = fileURLToPath(new URL('../../../roles/', import.meta.url))

/** Returns the defaults and vars files of a role, preceded by those of its dependencies. */
export function variableFiles(role: string): string[] {
  const meta = `${folder}${role}/meta/main.yaml`
  const entries = (existsSync(meta) && parse(readFileSync(meta, 'utf8')).dependencies) || []
  const dependencies: string[] = entries.map((entry: string | { role: string }) =>
    typeof entry === 'string' ? entry : entry.role,
  )
  const roleFiles = ['defaults', 'vars'].flatMap((kind) => {
    const main = `${folder}${role}/${kind}/main`
    return existsSync(main) ? readdirSync(main).map((file) => `${main}/${file}`) : [`${main}.yaml`]
  })
  return [...dependencies.flatMap(variableFiles), ...roleFiles.filter(existsSync)]
}

const layersOf = memoize((role): Layer[] =>
  variableFiles(role).map((file) => {
    const name = file.includes('/defaults/') ? 'role-defaults' : 'role-vars'
    const { node } = read(readFileSync(file, 'utf8'))
    return { name, vars: variablesFromNode(node as MappingNode, name, () => expect.unreachable()) }
  }),
)

/** The variables of a host in addition to those of the roles. */
export interface HostFixture {
  /** Inventory variables, and variables set or registered by tasks. */
  readonly vars?: Record<string, unknown>
  /** The variables that the runner provides: `facts`, `groups`, `ansible_play_hosts`. */
  readonly magic: Record<string, unknown>
}

/** Evaluates a role variable on each host. The hosts can read each other's variables through `hostvars`. */
export function onEach<Name extends string>(
  roles: readonly string[],
  hosts: Readonly<Record<Name, HostFixture>>,
  variable: string,
): Record<Name, unknown> {
  const layers = roles.flatMap(layersOf)
  const view = (get: (name: string) => unknown) =>
    new Proxy({}, { get: (_, name) => get(String(name)), has: (_, name) => get(String(name)) !== undefined })
  const scopes: Record<string, HostScope> = {}
  const hostvars = view((host) => view((name) => scopes[host]!.lookup(name)?.value))
  for (const [name, { vars = {}, magic }] of Object.entries<HostFixture>(hosts)) {
    const hostEntries = Object.entries(vars).map(
      ([key, value]) => [key, { value: constant(value), origin: { layer: 'set-fact' } }] as const,
    )
    const all = { inventory_hostname: name, hostvars, ...magic }
    scopes[name] = createScope(
      [...layers, { name: 'set-fact', vars: new Map(hostEntries) }],
      new Map(Object.entries(all).map(([key, value]) => [key, () => value])),
      { functions: library.functions },
    )
  }
  const found = Object.keys(hosts).map((name) => [name, scopes[name]!.lookup(variable)?.value])
  return Object.fromEntries(found)
}
