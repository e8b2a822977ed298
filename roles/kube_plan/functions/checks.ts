import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import { type Check, labelOf, type OpenChecks, openChecks } from 'tsplay/roles/lib/plan/checks.js'

type ByHost = Readonly<Record<string, OpenChecks>>

export const kubeOpenChecks = pure(openChecks)

export const kubeCheckLabel = pure((check: Check): string => `${labelOf(check)}=true`)

/** Returns the arguments of `kubectl label nodes` that record the added checks, or none. */
export const kubeAddedChecks = pure((open: ByHost): string[] => {
  const nodes = Object.values(open).filter(({ added }) => added.length > 0)
  const labels = new Set(nodes.flatMap(({ added }) => added.map(kubeCheckLabel)))
  return [...nodes.map(({ node }) => node), ...labels]
})

/** Returns the arguments that remove the labels of the checks from the hosts that have passed, or none. */
export const kubePassedChecks = pure((open: ByHost, passed: Hosts, checks: readonly Check[]): string[] => {
  const nodes = passed.flatMap((host) => open[host]?.node ?? [])
  return nodes.length > 0 ? [...nodes, ...checks.map((check) => `${labelOf(check)}-`)] : []
})
