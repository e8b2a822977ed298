import type { Change, Phase } from '../state/request.js'
import type { State } from '../state/state.js'

/** Splits a phase, so that the agents that do not work come last. Their failure then stops no other restart. */
export function healthyFirst({ hosts, nodes, answers }: State, { name, changes }: Phase): Phase[] {
  const ready = new Set(nodes.filter((node) => node.ready).map((node) => node.name))
  const isBroken = ({ host }: Change): boolean => {
    const found = hosts[host]
    return found?.role === 'agent' && (!found.running || (answers.length > 0 && !ready.has(found.node)))
  }
  return [
    { name, changes: changes.filter((change) => !isBroken(change)) },
    { name, changes: changes.filter(isBroken) },
  ]
}
