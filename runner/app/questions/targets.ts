import type { Run } from '../../engine/context.js'
import { EvaluationError } from '../../expression/compiled.js'
import { targetOf } from '../../inventory/target.js'
import { staticScopes } from '../../playbook/read/static-scope.js'
import type { Target } from '../../transport/transport.js'
import { extraLayer } from '../../vars/extra.js'

/** Returns how to reach these hosts, as far as the inventory and the command line say. */
export function targetsOf({ plan: { inventory }, options }: Run, hosts: readonly string[]): Target[] {
  const scopeOf = staticScopes(inventory, [extraLayer(options.extraVars)])
  return hosts.flatMap((host) => {
    try {
      return inventory.hosts.has(host) ? targetOf(host, scopeOf(host), options.connection) : []
    } catch (error) {
      if (error instanceof EvaluationError) return []
      throw error
    }
  })
}
