import { constant } from '../expression/index.js'
import type { Layer, Variable } from '../vars/layers.js'
import { type Group, type Inventory, type InventoryHost, localNames } from './inventory.js'
import type { VarsFolders } from './vars-files.js'

/** Creates the final inventory, whose lookups are cached. */
export function createInventory(
  hosts: ReadonlyMap<string, InventoryHost>,
  groups: ReadonlyMap<string, Group>,
  folders: readonly VarsFolders[],
  dir: string,
  origins: ReadonlyMap<string, string>,
  precedence?: readonly string[],
): Inventory {
  const hostsOf = cached((name) => orderedHosts(name, groups))
  const groupsOf = cached((host) => mergeOrder(host, hosts, groups))
  const layersFor = cached((host) => layersOf(host, hosts.get(host), groupsOf(host), folders, precedence))
  const groupNames = cached((host) =>
    groupsOf(host)
      .map(({ name }) => name)
      .filter((name) => name !== 'all')
      .sort(),
  )
  const groupLayers = (name: string) => layersOfGroup(name, groups.get(name), folders)
  const fileOf = (host: string) => origins.get(host)
  return { hosts, groups, dir, fileOf, hostsOf, groupNames, layersFor, groupLayers }
}

function cached<T>(compute: (name: string) => T): (name: string) => T {
  const values = new Map<string, T>()
  return (name) => values.getOrInsertComputed(name, compute)
}

/** Returns a group's hosts in Ansible's order: its own first, then those of its descendants, breadth-first. */
function orderedHosts(name: string, groups: ReadonlyMap<string, Group>): string[] {
  const seen = new Set([name])
  const found = new Set<string>()
  for (const current of seen) {
    const group = groups.get(current)
    for (const host of group?.hosts ?? []) found.add(host)
    for (const child of group?.children ?? []) seen.add(child)
  }
  return [...found]
}

/** Returns a host's groups and their ancestors, in the order their variables are merged. Later groups win. */
function mergeOrder(
  host: string,
  hosts: ReadonlyMap<string, InventoryHost>,
  groups: ReadonlyMap<string, Group>,
): Group[] {
  const names = new Set(['all', ...(hosts.get(host)?.groups ?? [])])
  for (const name of names) for (const parent of groups.get(name)?.parents ?? []) names.add(parent)
  return [...names]
    .flatMap((name) => groups.get(name) ?? [])
    .sort(
      (a, b) =>
        a.depth - b.depth || a.priority - b.priority || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0),
    )
}

function layersOf(
  name: string,
  host: InventoryHost | undefined,
  groups: readonly Group[],
  folders: readonly VarsFolders[],
  precedence: readonly string[] | undefined,
): Layer[] {
  const inlineLayers = (some: readonly Group[]) =>
    some.map(({ vars }): Layer => ({ name: 'inventory-group-vars', vars }))
  const groupVarsLayers = (place: string, names: readonly Group[]) =>
    folders
      .filter((folder) => folder.place === place)
      .flatMap((folder) => names.flatMap((group) => folder.groups.get(group.name) ?? []))
  const hostVarsLayers = (place: string) =>
    folders.filter((folder) => folder.place === place).flatMap((folder) => folder.hosts.get(name) ?? [])
  const all = groups.filter((group) => group.name === 'all')
  const others = groups.filter((group) => group.name !== 'all')
  const sources: Readonly<Record<string, readonly Layer[]>> = {
    all_inventory: inlineLayers(all),
    groups_inventory: inlineLayers(others),
    all_plugins_inventory: groupVarsLayers('inventory', all),
    all_plugins_play: groupVarsLayers('playbook', all),
    groups_plugins_inventory: groupVarsLayers('inventory', others),
    groups_plugins_play: groupVarsLayers('playbook', others),
  }
  // Give all layers the same name, so that their order alone decides which one wins.
  const reordered = precedence
    ?.flatMap((source) => sources[source] ?? [])
    .map(({ vars }): Layer => ({ name: 'inventory-group-vars', vars }))
  return [
    ...(reordered ?? Object.values(sources).flat()),
    { name: 'inventory-host-vars', vars: host?.vars ?? implicitVars(name) },
    ...hostVarsLayers('inventory'),
    ...hostVarsLayers('playbook'),
  ]
}

/** Returns a group's own variables, without those of its ancestors. */
function layersOfGroup(name: string, group: Group | undefined, folders: readonly VarsFolders[]): Layer[] {
  return [
    { name: 'inventory-group-vars', vars: group?.vars ?? new Map() },
    ...folders.flatMap((folder) => folder.groups.get(name) ?? []),
  ]
}

/** Returns the variables of an implicit host. `localhost` uses a local connection unless the inventory lists it. */
function implicitVars(name: string): ReadonlyMap<string, Variable> {
  if (!localNames.has(name)) return new Map()
  const origin = { layer: 'inventory-host-vars', note: `${name}, implicit` } as const
  return new Map([['ansible_connection', { value: constant('local'), origin }]])
}
