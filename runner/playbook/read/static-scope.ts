import type { CacheStore } from '../../expression/variable-cache.js'
import type { Inventory } from '../../inventory/inventory.js'
import type { Layer } from '../../vars/layers.js'
import { type Calls, createSharingScope, type HostScope } from '../../vars/scope.js'
import { JoinedStack, newStack, stackOf } from '../../vars/stack.js'

/**
 * Creates host scopes for use outside a run, without run-time data such as facts. The variables never change, so all hosts
 * share `hostvars` and the cache of computed values.
 * @param layers the layers that do not come from the inventory
 */
export function staticScopes(
  inventory: Inventory,
  layers: readonly Layer[],
  calls?: Calls,
): (host: string) => HostScope {
  const sharedStack = newStack(layers)
  const latest: CacheStore = new WeakMap()
  const views = new Map<string, object>()
  let groups: object | undefined
  const view = (host: string): object => {
    const known = views.get(host)
    if (known) return known
    const scope = scopeOf(host)
    const proxy = new Proxy(Object.create(null) as object, {
      get: (_, key) => (typeof key === 'string' ? scope.lookup(key)?.value : undefined),
      has: (_, key) => typeof key === 'string' && scope.lookup(key) !== undefined,
    })
    views.set(host, proxy)
    return proxy
  }
  const isHost = (key: string | symbol): key is string => typeof key === 'string' && inventory.hosts.has(key)
  const hostvars = new Proxy(Object.create(null) as object, {
    get: (_, key) => (isHost(key) ? view(key) : undefined),
    has: (_, key) => isHost(key),
    ownKeys: () => [...inventory.hosts.keys()],
    getOwnPropertyDescriptor: (_, key) =>
      isHost(key) ? { value: view(key), enumerable: true, configurable: true } : undefined,
  })
  const allGroups = (): object => {
    groups ??= Object.fromEntries([...inventory.groups.keys()].map((name) => [name, inventory.hostsOf(name)]))
    return groups
  }
  const scopeOf = (host: string): HostScope => {
    const magic = new Map<string, () => unknown>([
      ['inventory_hostname', () => host],
      ['inventory_hostname_short', () => host.split('.')[0]],
      ['group_names', () => inventory.groupNames(host)],
      ['groups', allGroups],
      ['hostvars', () => hostvars],
      ['inventory_dir', () => inventory.dir],
    ])
    const stack = new JoinedStack(sharedStack, stackOf(inventory.layersFor(host)))
    return createSharingScope({ stack, magic, cache: { own: new WeakMap(), latest }, ...calls })
  }
  return scopeOf
}
