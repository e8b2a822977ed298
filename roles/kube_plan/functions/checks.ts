import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import { type Check, labelOf, type OpenChecks, openChecks } from 'tsplay/roles/lib/plan/checks.js'

type ByHost = Readonly<Record<string, OpenChecks>>

export const kubeOpenChecks = pure(openChecks)

/** Returns the arguments of kube_patch that set or remove the labels of checks. */
const labelling = (names: readonly string[], checks: readonly Check[], value: 'true' | null) => ({
  names,
  patch: { metadata: { labels: Object.fromEntries(checks.map((check) => [labelOf(check), value])) } },
})

export const kubeFailedCheck = pure((node: string, check: Check) => labelling([node], [check], 'true'))

/** Records the checks that this run adds. */
export const kubeAddedChecks = pure((open: ByHost) => {
  const nodes = Object.values(open).filter(({ added }) => added.length > 0)
  return labelling(
    nodes.map(({ node }) => node),
    nodes.flatMap(({ added }) => added),
    'true',
  )
})

/** Removes the labels of the checks from the hosts that have passed. */
export const kubePassedChecks = pure((open: ByHost, passed: Hosts, checks: readonly Check[]) =>
  labelling(
    passed.flatMap((host) => open[host]?.node ?? []),
    checks,
    null,
  ),
)
