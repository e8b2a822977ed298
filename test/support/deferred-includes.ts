import {
  type ShippedInclude,
  type ShippedRole,
  shippedIncludes,
  shippedRoles,
  summarized,
} from '../../runner/playbook/read/deferred/shipped-includes.js'
import type { Summaries } from '../../scripts/bundle/built-includes.js'

const shippedTables = {
  includes: shippedIncludes as Map<string, ShippedInclude>,
  roles: shippedRoles as Map<string, ShippedRole>,
}

/** Enables deferred loading of shipped includes when running from source, to match the built program. */
export function deferIncludes({ includes, roles, digest }: Summaries): void {
  summarized.digest = digest
  for (const [key, include] of includes) shippedTables.includes.set(key, include)
  for (const [name, role] of roles) shippedTables.roles.set(name, role)
}

export function loadIncludesEagerly(): void {
  shippedTables.includes.clear()
  shippedTables.roles.clear()
}
