import { pure } from 'tsplay'
import { certificateExpiry, firstToExpire } from 'tsplay/roles/kube_cluster/lib/certificates.js'
import { alignColumns } from 'tsplay/roles/kube_cluster/lib/table.js'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'

/** Returns the expiry table, the certificates that expire within `minDays`, and the hosts that have an expired certificate. */
export const kubeadmExpiry = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<{ kubeadm_certificate_files?: TaskResult }>,
    { now, minDays, all }: { now: number; minDays: number; all: boolean },
  ) => {
    const texts = hosts.map((host) => ({
      host,
      text: hostvars[host]!.kubeadm_certificate_files?.stdout ?? '',
    }))
    const rows = certificateExpiry(texts, now * 1000)
    const expiring = rows.filter(({ days }) => days < minDays)
    const first = firstToExpire(rows)
    const shown = rows.filter((row) => all || expiring.includes(row) || first.includes(row))
    const cells = shown.map(({ host, path, expires, days }) => [host, path, expires, String(days)])
    return {
      table: alignColumns([['HOST', 'CERTIFICATE', 'EXPIRES', 'DAYS'], ...cells]),
      short: expiring.map(({ host, path }) => `${host} ${path}`),
      expired: rows.filter(({ days }) => days < 0).map(({ host }) => host),
    }
  },
)
