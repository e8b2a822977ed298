import type { Report } from '../../errors.js'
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

/**
 * Reports undefined names in the connection variables, and in the inventory variables that the plan uses directly or
 * indirectly. Other variables are skipped, because they may belong to other playbooks.
 */
export function checkInventory(
  layers: ReadonlySet<Layer>,
  known: KnownNames,
  plugins: JinjaPlugins | undefined,
  report: Report,
): void {
  const connection = [...layers].flatMap((layer) =>
    [...layer.vars.keys()].filter((name) => name.startsWith('ansible_')),
  )
  const namesToCheck = new Set([...known.used, ...connection])
  for (const name of namesToCheck)
    for (const layer of layers) {
      const value = layer.vars.get(name)?.value
      for (const problem of value?.problems?.(plugins) ?? []) report(problem)
      if (!value || value.names.size === 0) continue
      checkNames([value], known, report)
      for (const needed of value.names) namesToCheck.add(needed)
    }
}
