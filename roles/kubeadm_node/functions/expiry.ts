import { X509Certificate } from 'node:crypto'
import { pure } from 'tsplay'
import { certificateExpiry, firstToExpire } from 'tsplay/roles/lib/cluster/certificates.js'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import type { Change, Phase } from 'tsplay/roles/lib/state/request.js'
import type { Results } from '../interface.js'

/** Returns the expiry table, the certificates that expire within `minDays`, and the hosts and kubelets that have an expired one. */
export const kubeadmExpiry = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<Partial<Pick<Results, 'kubeadm_certificate_files'>>>,
    { now, minDays, all }: { now: number; minDays: number; all: boolean },
  ) => {
    const texts = hosts.map((host) => ({
      host,
      text: hostvars[host]!.kubeadm_certificate_files?.stdout ?? '',
    }))
    const rows = certificateExpiry(texts, now * 1000)
    const expiring = rows.filter(({ days }) => days < minDays)
    const expired = rows.filter(({ days }) => days < 0)
    const first = firstToExpire(rows)
    const shown = rows.filter((row) => all || expiring.includes(row) || first.includes(row))
    const cells = shown.map(({ host, path, expires, days }) => [host, path, expires, String(days)])
    return {
      table: alignColumns([['HOST', 'CERTIFICATE', 'EXPIRES', 'DAYS'], ...cells]),
      certificates: rows.map(({ host, path, expires, days, isCa }) => ({
        host,
        path,
        expires,
        days,
        ca: isCa,
      })),
      short: expiring.map(({ host, path }) => `${host} ${path}`),
      expired: expired.map(({ host }) => host),
      kubelets: expired
        .filter(({ path }) => /\/kubelet(-client-current\.pem|\.conf)$/.test(path))
        .map(({ host }) => host),
    }
  },
)

/** Returns the change that renews the certificates of a server. With an external CA, it includes the kubelet, also of an agent. */
export const kubeadmRenewal = pure(
  (host: string, hasExpired: boolean, externalCa: boolean = false): Change => ({
    host,
    action: 'restart',
    stops: 'service',
    ...(externalCa ? { withoutNetwork: true } : { keepsKubelet: true }),
    note: `${externalCa ? '' : 'control plane, '}with new certificates`,
    exempt: hasExpired
      ? 'members with expired certificates cannot regain the quorum one at a time'
      : undefined,
  }),
)

/** Returns the phase for kubelets whose certificate has expired. Such a kubelet cannot renew it, and does not start again. */
export const kubeadmKubeletRenewals = pure(
  (hosts: Hosts): Phase => ({
    name: 'kubeadm-kubelet-certificates',
    changes: [...new Set(hosts)].map((host) => ({
      host,
      action: 'restart',
      stops: 'service',
      note: 'kubelet, with a new certificate',
      exempt: 'these kubelets cannot reach the API',
    })),
  }),
)

const renewable = {
  always:
    /\/(apiserver(-kubelet-client)?\.crt|front-proxy-client\.crt|((super-)?admin|controller-manager|scheduler)\.conf)$/,
  etcd: /\/(etcd\/(server|peer|healthcheck-client)|apiserver-etcd-client)\.crt$/,
  kubelet: /\/kubelet-client-current\.pem$/,
}

const datesOf = (text: string): [path: string, dates: string][] =>
  [...text.matchAll(/^== (.+)\n(-----BEGIN[^-]+-----[^-]+-----END[^-]+-----)/gm)].map(([, path, pem]) => {
    const { validFrom, validTo } = new X509Certificate(pem!)
    return [path!, `${validFrom} ${validTo}`]
  })

/** Returns the certificates whose dates a renewal should have changed, and has not. Takes two outputs of certificates.sh. */
export const kubeadmNotRenewed = pure(
  (before: string, after: string, scope: { etcd: boolean; kubelet: boolean }): string[] => {
    const old = new Map(datesOf(before))
    const patterns = [
      renewable.always,
      ...(['etcd', 'kubelet'] as const).flatMap((name) => (scope[name] ? renewable[name] : [])),
    ]
    return datesOf(after).flatMap(([path, dates]) =>
      old.get(path) === dates && patterns.some((each) => each.test(path)) ? path : [],
    )
  },
)
