import { pure } from 'tsplay'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

/** Returns the server to back up: preferably a responding one with a datastore, otherwise any etcd server. */
export const k3sBackupServer = pure(
  ({
    kube_answering: answering,
    k3s_backup_kinds: kinds,
    k3s_servers: servers,
  }: {
    kube_answering: Hosts
    k3s_backup_kinds: Readonly<Record<string, string>>
    k3s_servers: Hosts
  }) =>
    answering.find((host) => kinds[host] !== 'none') ??
    servers.find((host) => answering.length > 0 && kinds[host] === 'etcd') ??
    null,
)

/** Parses a line of sha256sum output. */
const readSum = (line: string) => ({ sha256: line.slice(0, 64), name: line.slice(66).replace(/^\.\//, '') })

/** Returns the files collected on all servers, with their checksums. */
export const k3sBackupFiles = pure(
  (input: { k3s_backup_hosts: Hosts; hostvars: HostVars<{ k3s_collected?: TaskResult }> }) =>
    input.k3s_backup_hosts.flatMap((host) =>
      (input.hostvars[host]!.k3s_collected?.stdout_lines ?? []).map((line) => ({ host, ...readSum(line) })),
    ),
)

export const k3sBackupSums = pure((input: { k3s_collected?: TaskResult }) =>
  input.k3s_collected!.stdout_lines!.map(readSum),
)
