import type { Inventory } from '../../inventory/inventory.js'
import type { Variable } from '../../vars/layers.js'
import { createScope } from '../../vars/scope.js'
import { sortedEntries, toPythonText } from './python.js'

type Values = Record<string, unknown>

/** Returns a variable's value. Templates are left unevaluated, as in `ansible-inventory`. */
function rawValueOf({ value }: Variable): unknown {
  return value.constant ? value.constant.value : value.written
}

function valuesOf(names: Iterable<string>, find: (name: string) => Variable | undefined): Values {
  const pairs = [...names].flatMap((name) => {
    const variable = find(name)
    return variable ? [[name, rawValueOf(variable)] as const] : []
  })
  return Object.fromEntries(pairs)
}

/** Returns the variables of a host, with all layers merged. */
export function hostValues(inventory: Inventory, host: string): Values {
  const scope = createScope(inventory.layersFor(host), new Map())
  return valuesOf(scope.names(), (name) => scope.winner(name))
}

function groupValues(inventory: Inventory, group: string): Values {
  const scope = createScope(inventory.groupLayers(group), new Map())
  const values = valuesOf(scope.names(), (name) => scope.winner(name))
  const priority = inventory.groups.get(group)?.priority ?? 1
  return priority === 1 ? values : { ...values, ansible_group_priority: priority }
}

/** Builds the `--list` output: each group with its hosts and children, and the host variables under `_meta`. */
export function listView(inventory: Inventory, hosts: readonly string[]): Values {
  const wanted = new Set(hosts)
  const view: Values = {}
  for (const [name, group] of inventory.groups) {
    const directHosts = name === 'all' ? [] : [...group.hosts].filter((host) => wanted.has(host))
    const parts = { children: [...group.children], hosts: directHosts }
    const nonEmpty = Object.entries(parts).filter(([, part]) => part.length > 0)
    if (nonEmpty.length > 0) view[name] = Object.fromEntries(nonEmpty)
  }
  const hostvars = hosts
    .map((host) => [host, hostValues(inventory, host)] as const)
    .filter(([, values]) => Object.keys(values).length > 0)
  // `profile` is the name that ansible-core 2.19 uses for this serialization format.
  return { ...view, _meta: { hostvars: Object.fromEntries(hostvars), profile: 'inventory_legacy' } }
}

/** Builds the `--list --yaml` output as a tree. A host's variables appear only at its first occurrence. */
export function yamlView(inventory: Inventory, hosts: readonly string[]): Values {
  const wanted = new Set(hosts)
  const seen = new Set<string>()
  const format = (name: string): Values => {
    const group = inventory.groups.get(name)
    const children = Object.fromEntries([...(group?.children ?? [])].map((child) => [child, format(child)]))
    const directHosts = name === 'all' ? [] : [...(group?.hosts ?? [])].filter((host) => wanted.has(host))
    const hostEntries = directHosts.map((host) => {
      const values = seen.has(host) ? {} : hostValues(inventory, host)
      seen.add(host)
      return [host, values] as const
    })
    const parts = { children, hosts: Object.fromEntries(hostEntries) }
    return Object.fromEntries(Object.entries(parts).filter(([, part]) => Object.keys(part).length > 0))
  }
  return { all: format('all') }
}

export interface GraphOptions {
  readonly hosts: readonly string[]
  /** Whether to show variables too. */
  readonly vars: boolean
}

/** Formats the `--graph` output: the tree below a group. */
export function graphView(inventory: Inventory, start: string, { hosts, vars }: GraphOptions): string {
  const wanted = new Set(hosts)
  const line = (text: string, depth: number): string => (depth > 0 ? `${'  |'.repeat(depth)}--${text}` : text)
  const variables = (values: Values, depth: number): string[] =>
    vars
      ? sortedEntries(values).map(([name, value]) => line(`{${name} = ${toPythonText(value)}}`, depth))
      : []
  const format = (name: string, depth: number): string[] => {
    const group = inventory.groups.get(name)
    const directHosts = name === 'all' ? [] : [...(group?.hosts ?? [])].filter((host) => wanted.has(host))
    return [
      line(`@${name}:`, depth),
      ...[...(group?.children ?? [])].flatMap((child) => format(child, depth + 1)),
      ...directHosts.flatMap((host) => [
        line(host, depth + 1),
        ...(vars ? variables(hostValues(inventory, host), depth + 2) : []),
      ]),
      ...(vars ? variables(groupValues(inventory, name), depth + 1) : []),
    ]
  }
  return format(start, 0).join('\n')
}
