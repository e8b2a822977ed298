import { pure } from 'tsplay'
import type { NftRule } from 'tsplay/roles/lib/cluster/types.js'
import { dropInPath, nftablesDropIn } from 'tsplay/roles/lib/host/firewall/service.js'

/** Returns the missing nftables rules. The first rule is always included, to verify that the kernel has loaded the file. */
export const kubeMissingRules = pure(
  ({
    firewall_plan: plan,
    firewall_nft_now: present,
  }: {
    firewall_plan: { nftables: { close: readonly NftRule[] } }
    firewall_nft_now: { rules: readonly NftRule[] }
  }) =>
    plan.nftables.close.filter(
      (wanted, at) =>
        at === 0 ||
        !present.rules.some(({ comment, rule }) => comment === wanted.comment && rule === wanted.rule),
    ),
)

/** Returns the comments that identify obsolete rules. */
export const kubeOutdatedRules = pure(
  ({
    firewall_plan: plan,
    firewall_nft: written,
  }: {
    firewall_plan: { nftables: { close: readonly NftRule[] } }
    firewall_nft: { results: readonly { rules?: readonly NftRule[] }[] }
  }) =>
    (written.results.at(-1)!.rules ?? [])
      .map(({ comment }) => comment)
      .filter((comment) => !plan.nftables.close.some((wanted) => wanted.comment === comment)),
)

/** Returns the arguments of `copy` for the drop-in of the service nftables. */
export const kubeNftablesDropIn = pure((unit: string, script: string, programs: string) => ({
  content: nftablesDropIn(unit, (action) => `/bin/sh ${script} ${action} ${JSON.stringify(programs)}`),
  dest: dropInPath,
  mode: '0644',
}))
