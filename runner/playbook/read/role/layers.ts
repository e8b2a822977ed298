import type { Layer } from '../../../vars/layers.js'
import type { Role } from './types.js'

/** One use of a role, by a `roles` entry, an import or an include. */
export interface RoleUse {
  readonly role: Role
  /** The `vars` passed to the role. */
  readonly vars?: Layer | undefined
  /** The keys of the entry that are not keywords. */
  readonly parameters?: Layer | undefined
}

/** Returns a role's own layers. Later layers win, so callers order them: outer role, dependencies, the role itself. */
export const ownVariables = (role: Role): Layer[] => [role.defaults, role.vars]

/** Appends the layers of these roles. A repeated role keeps only its last occurrence, which is the one that wins. */
export function withRoles(outer: readonly Layer[], roles: readonly Role[]): Layer[] {
  const byVariables = new Map<Layer['vars'], Layer>()
  for (const layer of outer.concat(...roles.map(ownVariables))) {
    byVariables.delete(layer.vars)
    byVariables.set(layer.vars, layer)
  }
  return [...byVariables.values()]
}

/**
 * Returns the layers for a role's tasks in Ansible's order, replacing the role layers in `outer`.
 * @param parents the roles that depend on or include this role, outermost first
 */
export function ansibleLayers(
  outer: readonly Layer[],
  parents: readonly RoleUse[],
  dependencies: readonly Role[],
  current: RoleUse,
): Layer[] {
  const chain = [...parents, current]
  const layers = [
    ...outer.filter(({ name }) => name !== 'role-defaults' && name !== 'role-vars'),
    ...[...dependencies, ...chain.map(({ role }) => role)].map(({ defaults }) => defaults),
    ...chain.flatMap(({ role, vars }) => [vars, role.vars]),
    ...dependencies.map(({ vars }) => vars),
    current.role.vars,
    current.vars,
    ...chain.map(({ parameters }) => parameters),
  ].filter((layer) => layer !== undefined)
  return layers.filter((layer, at) => layers.lastIndexOf(layer) === at)
}
