import type { Report } from '../../errors.js'
import type { Compiled } from '../../expression/compiled.js'
import type { JinjaPlugins } from '../../expression/plugins.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Layer } from '../../vars/layers.js'
import { checkNames, type KnownNames } from './names.js'

/** Returns the distinct layers of all hosts, plus those of empty groups, which a run may add hosts to. */
export function inventoryLayers(inventory: Inventory): ReadonlySet<Layer> {
  const empty = [...inventory.groups.keys()].filter((group) => inventory.hostsOf(group).length === 0)
  return new Set([
    ...[...inventory.hosts.keys()].flatMap((host) => inventory.layersFor(host)),
    ...empty.flatMap((group) => inventory.groupLayers(group)),
  ])
}

/** The distinct values that the inventory gives each variable. */
export type InventoryValues = ReadonlyMap<string, ReadonlySet<Compiled>>

export function inventoryValues(layers: ReadonlySet<Layer>): InventoryValues {
  const values = new Map<string, Set<Compiled>>()
  for (const layer of layers)
    for (const [name, { value }] of layer.vars) values.set(name, (values.get(name) ?? new Set()).add(value))
  return values
}

/**
 * Reports undefined names in the connection variables, and in the inventory variables that the plan uses directly or
 * indirectly. Other variables are skipped, because they may belong to other playbooks.
 */
export function checkInventory(
  values: InventoryValues,
  known: KnownNames,
  plugins: JinjaPlugins | undefined,
  report: Report,
): void {
  const connection = [...values.keys()].filter((name) => name.startsWith('ansible_'))
  const pending = new Set([...known.used, ...connection])
  for (const name of pending)
    for (const value of values.get(name) ?? []) {
      for (const problem of value.problems?.(plugins) ?? []) report(problem)
      if (value.names.size === 0) continue
      checkNames([value], known, report)
      for (const needed of value.names) pending.add(needed)
    }
}
