import { resolve } from 'node:path'
import { decision } from './decision.js'

const withTimeout = (options: object, timeout: number | string | null): object =>
  timeout === null ? options : { ...options, timeout: Number(timeout) }

/** The argument `drain` of k8s_node for this host. */
export const k3sDrainOptions = decision(['k3s_drain', 'k3s_drain_timeout'], (vars) =>
  withTimeout(vars.k3s_drain, vars.k3s_drain_timeout),
)

/** The leaving nodes to drain, each with the options of its host. Nothing can stop the pods of a node that is down. */
export const k3sRemovalDrains = decision(
  ['k3s_removal', 'hostvars', 'k3s_drain', 'k3s_drain_timeout'],
  (vars) =>
    vars.k3s_removal.leave.flatMap(({ name, host, ready, cordoned, version }) => {
      const own = host === null ? undefined : vars.hostvars[host]!
      const isDown = !ready || / Ready=(False|Unknown)/.test(own?.k3s_leaving_down?.seen ?? '')
      // A server without an agent has no version, and no pods.
      if (isDown || version === null) return []
      const drain = withTimeout(
        { force: true, ...(own?.k3s_drain ?? vars.k3s_drain) },
        vars.k3s_drain_timeout,
      )
      return [{ name, cordoned, drain }]
    }),
)

/** The absolute paths of the user's task files, by variable. */
export const k3sHooks = decision(['k3s_before_node', 'k3s_after_node'], (vars) =>
  Object.fromEntries(
    (['k3s_before_node', 'k3s_after_node'] as const).flatMap((name) => {
      const file = vars[name]
      return file === null ? [] : [[name, resolve(vars.inventory_dir ?? '.', file)]]
    }),
  ),
)
