import { isOlder } from '../upgrade/releases.js'
import { decision } from './decision.js'

const textOf = (result: { text?: string } | undefined): string | undefined => result?.text?.trim()

/** Why a restore cannot begin with these arguments. */
export const k3sRestoreProblem = decision(
  ['k3s_external_database', 'backup', 'from', 'snapshot', 'k3s_servers'],
  (vars) => {
    if (vars.k3s_external_database)
      return (
        'this cluster stores its data in an external database: run stop.yaml, restore the database with its own tools, ' +
        'move server/cred of the data directory aside on each server, set the token of that time in the inventory, and run cluster.yaml'
      )
    if ([vars.backup, vars.from, vars.snapshot].filter((source) => source !== null).length !== 1)
      return 'add one of -e backup=DIRECTORY, -e snapshot=NAME (or latest), and -e from=SERVER if too few servers remain'
    return `from and lost must be different servers of the inventory (${vars.k3s_servers.join(', ')})`
  },
)

/** Why a backup cannot be restored here. */
export const k3sBackupProblem = decision(
  ['k3s_restore_manifest', 'cluster_context', 'k3s_backup_damaged'],
  ({ k3s_restore_manifest: manifest, cluster_context: name, k3s_backup_damaged: damaged }) => {
    if (manifest?.cluster !== name)
      return `the backup belongs to the cluster ${manifest?.cluster}, but this cluster is ${name}`
    if (damaged.length > 0) return `damaged or missing in the backup: ${damaged.join(', ')}`
    return 'a backup of SQLite can only be restored to a cluster of one server'
  },
)

/** The snapshots on the disks of the servers, for the module k3s_snapshots. */
export const k3sSnapshotServers = decision(['k3s_restore_servers', 'hostvars', 'k3s_snapshot_dir'], (vars) =>
  vars.k3s_restore_servers.flatMap((host) => {
    const { k3s_snapshot_files: found, k3s_restore_state: state, k3s_kept_files: kept } = vars.hostvars[host]!
    if (found === undefined) return []
    return [
      {
        host,
        directory: vars.k3s_snapshot_dir,
        files: [...found.files, ...(kept?.files ?? [])],
        state: state?.text ?? '',
      },
    ]
  }),
)

const s3 = 'etcd-s3-'

/** Settings of S3 without `etcd-s3-`: those of the configuration, and the given ones. */
export const k3sS3Settings = decision(['k3s_server_settings', 'snapshot_s3'], (vars) => {
  const configured = Object.entries(vars.k3s_server_settings)
    .filter(([key]) => key.startsWith(s3))
    .map(([key, value]) => [key.slice(s3.length), value] as const)
  return { ...Object.fromEntries(configured), ...vars.snapshot_s3 }
})

/** The token of the restored data, which the nodes need from now on. */
export const k3sRestoreToken = decision(
  ['k3s_given_token', 'hostvars', 'k3s_restore_server'],
  ({ k3s_given_token: given, hostvars, k3s_restore_server: server }) => {
    const host = hostvars[server]!
    return (
      given ??
      textOf(host.k3s_backup_token) ??
      textOf(host.k3s_snapshot_token) ??
      textOf(host.k3s_next_token) ??
      null
    )
  },
)

/** The token of a snapshot, as the user gives it: if it lacks the hash of the CA, the present one is taken, and corrected later. */
export const k3sGivenToken = decision(
  ['hostvars', 'k3s_restore_server', 'k3s_present_token'],
  ({ hostvars, k3s_restore_server: server, k3s_present_token: present }) => {
    const given = textOf(hostvars[server]!.k3s_snapshot_token_given)
    if (given === undefined || given.startsWith('K10')) return given ?? null
    return `${(present ?? 'K10').split('::')[0]}::server:${given}`
  },
)

/** The token that the nodes had when the restore began. After an interruption, some have the new one. */
export const k3sPresentToken = decision(
  ['k3s_restore_resumes', 'hostvars', 'k3s_restore_server', 'k3s_servers'],
  ({ k3s_restore_resumes: resumes, hostvars, k3s_restore_server: server, k3s_servers: servers }) => {
    const kept = resumes ? textOf(hostvars[server]!.k3s_kept_token_file)?.split('\n')[0] : undefined
    const present = [server, ...servers].map((host) => textOf(hostvars[host]!.k3s_present_token_file))
    return kept ?? present.find((text) => text !== undefined && text !== '') ?? null
  },
)

/** All tokens that nodes may have, the present one first. They differ after an interrupted token change or restore. */
export const k3sReplacedTokens = decision(['k3s_present_token', 'k3s_servers', 'hostvars'], (vars) => {
  const others = vars.k3s_servers.flatMap((name) => {
    const host = vars.hostvars[name]!
    const files = [host.k3s_kept_token_file, host.k3s_present_token_file, host.k3s_previous_token_file]
    return files.flatMap((file) => textOf(file)?.split('\n') ?? [])
  })
  return [...new Set([vars.k3s_present_token ?? '', ...others])].filter((token) => token !== '')
})

/** What to replace in the files of the nodes: the password, and the part with the hash of the CA. */
export const k3sTokenChanges = decision(
  ['k3s_restore_token', 'k3s_present_token', 'k3s_servers', 'hostvars'],
  (vars): (readonly [string, string])[] => {
    const { k3s_restore_token: next } = vars
    if (next === null) return []
    const passwordOf = (token: string) => token.replace(/^K10[0-9a-f]*::[^:]*:/, '')
    const hashOf = (token: string) => token.replace(/::.*$/, '')
    return [passwordOf, hashOf]
      .flatMap((part) =>
        [...new Set(k3sReplacedTokens(vars).map(part))].map((old) => [old, part(next)] as const),
      )
      .filter(([old, now]) => old !== now && old !== '')
  },
)

/** Whether this node changes to the release of the data. An agent may stay older than its servers. */
export const k3sRestoreSwitches = decision(['k3s_restore_release', 'k3s_is_server', 'facts'], (vars) => {
  const [release, { installed }] = [vars.k3s_restore_release, vars.facts.k3s]
  if (release === null || installed === null) return false
  return vars.k3s_is_server ? release !== installed : isOlder(release, installed)
})

/** Why the servers that are not lost cannot take the data or serve it; `null` if they can. */
export const k3sRestoreRolesProblem = decision(
  ['k3s_restore_server', 'k3s_restore_api_host', 'k3s_restore_kind', 'k3s_servers', 'hostvars'],
  (vars) => {
    const { k3s_restore_server: server } = vars
    if (vars.k3s_restore_kind === 'sqlite' && vars.k3s_servers.length > 1)
      return 'a copy of SQLite can only be restored to a cluster of one server'
    if (vars.hostvars[server]!.k3s_server_role === 'control-plane')
      return `${server} runs no etcd: restore on a server that does. If the snapshot is on ${server}, move it to that server first`
    return vars.k3s_restore_api_host === null
      ? 'all servers with an API are lost: build the cluster again with cluster.yaml, and restore a backup there'
      : null
  },
)

/** What a restore reports at its end, and what is left to do. */
export const k3sRestoreReport = decision(
  [
    'from',
    'k3s_restore_time',
    'k3s_stale_nodes',
    'delete_stale',
    'k3s_restore_token',
    'k3s_token_given',
    'token',
    'k3s_server_data_dir',
    'k3s_restore_server',
    'k3s_restore_release',
    'k3s_version',
  ],
  (vars) => {
    const { from, k3s_stale_nodes: stale, k3s_restore_token: restored, k3s_restore_release: release } = vars
    const isOtherToken = restored !== null && vars.k3s_token_given && !restored.endsWith(`:${vars.token}`)
    return [
      `the cluster is restored ${from === null ? `to its state at ${vars.k3s_restore_time}` : `with the data of ${from}`}`,
      ...(stale.length > 0 && !vars.delete_stale
        ? [`nodes without a host: ${stale.join(', ')}. To delete them, use kubectl delete node`]
        : []),
      ...(release && release !== vars.k3s_version
        ? [
            `the servers run ${release}. To stay on it, set it in the inventory (k3s_version) before you run cluster.yaml`,
          ]
        : []),
      ...(isOtherToken
        ? [
            'the cluster has the token of the restored data again. Set it in the inventory (token) before you run cluster.yaml: see ' +
              `${vars.k3s_server_data_dir}/server/token on ${vars.k3s_restore_server}`,
          ]
        : []),
    ]
  },
)
