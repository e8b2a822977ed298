import { X509Certificate } from 'node:crypto'
import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { Results } from 'tsplay/roles/kube_cluster/interface.js'
import type { LoopResult } from 'tsplay/roles/lib/cluster/types.js'
import { answerOf, hasMember, labelOf, parseLook } from 'tsplay/roles/lib/kubeadm/etcd/look.js'
import { currentRelease, isOlderRelease } from 'tsplay/roles/lib/kubeadm/etcd/release.js'

/** Adds the members of the etcd hosts and their problems to `kube_status_members`. `now` is in seconds. */
export const kubeadmEtcdStatus = pure(
  (
    status: Results['kube_status_members'],
    { results = [] }: LoopResult<string>,
    addresses: Readonly<Record<string, string>>,
    { now, minDays }: { now: number; minDays: number },
  ) => {
    const hosts = results.map(({ item, rc, stdout }) => ({
      host: item,
      look: rc === 0 ? parseLook(stdout!) : null,
    }))
    const { members = [], alarms = [] } = answerOf(hosts) ?? {}
    const ofHosts = hosts.flatMap(({ host, look }) => {
      if (look === null) return `${host}: unreachable`
      const member = members.find(({ address }) => address === addresses[host])
      const end = look.certificate && Date.parse(new X509Certificate(look.certificate).validTo)
      const days = end ? Math.floor((end / 1000 - now) / 86_400) : minDays
      return [
        !hasMember({ look }) || (members.length > 0 && !member)
          ? `is not an etcd member: run ${commandText('cluster')}`
          : (!look.has.includes('service') || member?.healthy === false) &&
            `its etcd member does not work: run ${commandText('cluster')}`,
        days < minDays &&
          `the certificate of etcd ${days < 0 ? 'has expired' : `expires in ${days} days`}: run ${commandText('certificates', { rotate: true })}`,
      ].flatMap((problem) => (problem ? `${host}: ${problem}` : []))
    })
    const unlisted = members.filter(({ address }) => !Object.values(addresses).includes(address))
    const problems = [
      ...(members.length === 0 ? ['etcd has no quorum'] : []),
      ...ofHosts,
      ...unlisted.map((member) => `the etcd member ${labelOf(member)} is not in the inventory`),
      ...alarms.map(
        (alarm) =>
          `etcd has the alarm ${alarm}${alarm === 'NOSPACE' ? `: run ${commandText('backup', { defragment: true })}` : ''}`,
      ),
    ]
    const old = hosts
      .map(({ look }) => look?.release)
      .find((release) => release && isOlderRelease(release, currentRelease))
    const warnings = old
      ? [
          `etcd ${old} lacks later fixes: set kubeadm_etcd_version to ${currentRelease} or later, and run ${commandText('apply')}`,
        ]
      : []
    return {
      ...status,
      agentless: members,
      problems: [...problems, ...(status.problems ?? [])],
      warnings: [...(status.warnings ?? []), ...warnings],
    }
  },
)
