import type { Report } from '../../errors.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Layer } from '../../vars/layers.js'
import type { HostScope } from '../../vars/scope.js'
import { layersOfTasks, type Task } from '../plays.js'
import { staticScopes } from '../read/static-scope.js'

/**
 * Reports circular variable references. A cycle depends on which definitions win on a host, so each suspect is confirmed there.
 * @param suspects the result of `cycleSuspects`
 */
export function checkCycles(
  suspects: ReadonlySet<string>,
  tasks: readonly Task[],
  hosts: readonly string[],
  layers: readonly Layer[],
  inventory: Inventory,
  report: Report,
): void {
  if (suspects.size === 0) return
  const taskLayers = layersOfTasks(tasks)
  const layerSets = [
    [],
    ...[...taskLayers].filter((layer) => definesAny(layer, suspects)).map((layer) => [layer]),
  ]
  const scopes = layerSets.map((extraLayers) => staticScopes(inventory, [...layers, ...extraLayers]))
  for (const scope of hosts.flatMap((host) => scopes.map((scopeOf) => scopeOf(host))))
    for (const name of suspects) confirmCycle(name, scope, report)
}

function definesAny(layer: Layer, names: ReadonlySet<string>): boolean {
  return [...names].some((name) => layer.vars.has(name))
}

/** Maps each variable to the variables that any of its definitions references. */
function dependencyGraph(layers: readonly Layer[]): Map<string, Set<string>> {
  const dependencies = new Map<string, Set<string>>()
  for (const vars of new Set(layers.map((layer) => layer.vars)))
    for (const [name, { value }] of vars) {
      if (value.names.size === 0) continue
      const known = dependencies.getOrInsertComputed(name, () => new Set())
      for (const needed of value.names) known.add(needed)
    }
  return dependencies
}

/** Returns the names that can reach a cycle, by repeatedly removing names with no remaining dependencies. */
export function cycleSuspects(layers: readonly Layer[]): Set<string> {
  const dependencies = dependencyGraph(layers)
  const remaining = new Map(
    [...dependencies].map(([name, needed]) => [
      name,
      new Set([...needed].filter((n) => dependencies.has(n))),
    ]),
  )
  for (let removed = true; removed;) {
    removed = false
    for (const [name, needed] of remaining) {
      for (const each of needed) if (!remaining.has(each)) needed.delete(each)
      if (needed.size === 0) removed = remaining.delete(name) || removed
    }
  }
  return new Set(remaining.keys())
}

function confirmCycle(start: string, scope: HostScope, report: Report): void {
  const walk = (name: string, chain: readonly string[]): readonly string[] | undefined => {
    if (chain.includes(name)) return name === start ? [...chain, name] : undefined
    for (const needed of scope.winner(name)?.value.names ?? []) {
      const found = walk(needed, [...chain, name])
      if (found) return found
    }
    return undefined
  }
  const chain = walk(start, [])
  const first = chain && [...chain].sort()[0]
  if (!chain || first !== start) return
  const { value, origin } = scope.winner(start)!
  report({
    code: 'cycle',
    message: `circular variable reference: ${chain.join(' → ')}`,
    span: value.span ?? origin.span,
  })
}
