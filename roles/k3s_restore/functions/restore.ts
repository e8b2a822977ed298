import { pure } from 'tsplay'
import { commandText, hostList, optionText } from 'tsplay/kit'
import { isSame, type Origin, originProblem } from 'tsplay/roles/lib/backup/origin.js'
import { isOlder } from 'tsplay/roles/lib/cluster/releases.js'
import type { Hosts, HostVars, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'
import { parseToken } from 'tsplay/roles/lib/ownership/k3s/token.js'

const textOf = (result: { text?: string } | undefined): string | undefined => result?.text?.trim()

/** Returns the error message for invalid restore arguments. */
export const k3sRestoreProblem = pure(
  (input: {
    k3s_external_database: boolean
    backup: Text
    from: Text
    snapshot: Text
    k3s_servers: Hosts
  }) => {
    if (input.k3s_external_database)
      return (
        `this cluster stores its data in an external database: run ${commandText('stop')}, restore the database with its own tools, ` +
        `move server/cred and server/tls of the data directory aside on each server, set the token of that time in the inventory, and run ${commandText('cluster')}`
      )
    if ([input.backup, input.from, input.snapshot].filter((source) => source !== null).length !== 1)
      return `add one of ${optionText('backup', 'DIRECTORY')}, ${optionText('snapshot', 'NAME')} (or latest), and ${optionText('from', 'SERVER')} if too few servers remain`
    return `${optionText('from', 'HOST')} and ${optionText('lost', 'HOSTS')} must name different servers of the inventory (${hostList(input.k3s_servers)})`
  },
)

/** Returns why a backup cannot be restored to this cluster, or null. */
export const k3sBackupProblem = pure(
  (
    input: {
      k3s_restore_manifest: { cluster: string; datastore?: string; origin?: Origin }
      cluster_context: string
      k3s_backup_damaged: readonly string[]
      k3s_servers: Hosts
      k3s_restore_target: Origin
      other_cluster: boolean
    },
    isRebuilt = false,
  ): Text => {
    const { k3s_restore_manifest: manifest, k3s_restore_target: target, k3s_backup_damaged: damaged } = input
    if (damaged.length > 0)
      return `damaged or missing in the backup: ${damaged.join(', ')}. Choose another one: ${commandText('backups')} lists them`
    if (manifest.datastore === 'sqlite' && input.k3s_servers.length > 1)
      return 'a backup of SQLite can only be restored to a cluster of one server: create one, and restore it there'
    if (input.other_cluster || isSame(manifest.origin?.identity ?? null, target.identity)) return null
    if (manifest.cluster === input.cluster_context)
      return isRebuilt ? null : originProblem(manifest.origin ?? null, target)
    return (
      `the backup belongs to the cluster ${manifest.cluster}, but this cluster is ${input.cluster_context}. ` +
      `To restore it anyway, add ${optionText('other_cluster')}`
    )
  },
)

/** Returns the token of the restored data, which all nodes must use after the restore. */
export const k3sRestoreToken = pure(
  ({
    k3s_given_token: given,
    hostvars,
    k3s_restore_server: server,
  }: {
    k3s_given_token: Text
    hostvars: HostVars<{
      k3s_backup_token?: TaskResult
      k3s_snapshot_token?: TaskResult
      k3s_next_token?: TaskResult
    }>
    k3s_restore_server: string
  }) => {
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

/** Returns the user-supplied snapshot token. If it lacks the CA hash, the current hash is added and corrected later. */
export const k3sGivenToken = pure(
  (
    {
      hostvars,
      k3s_restore_server: server,
      k3s_current_token: currentToken,
    }: {
      hostvars: HostVars<{ k3s_snapshot_token_given?: TaskResult }>
      k3s_restore_server: string
      k3s_current_token: Text
    },
    ofInventory?: string,
  ) => {
    const given = textOf(hostvars[server]!.k3s_snapshot_token_given) ?? ofInventory
    if (given === undefined || given.startsWith('K10')) return given ?? null
    return `${(currentToken ?? 'K10').split('::')[0]}::server:${given}`
  },
)

/** Returns the token from before the restore. A resumed restore uses the saved copy, because some nodes have the new token. */
export const k3sPresentToken = pure(
  ({
    k3s_restore_resumes: resumes,
    hostvars,
    k3s_restore_server: server,
    k3s_servers: servers,
  }: {
    k3s_restore_resumes: boolean
    hostvars: HostVars<{ k3s_pre_restore_token_file?: TaskResult; k3s_current_token_file?: TaskResult }>
    k3s_restore_server: string
    k3s_servers: Hosts
  }) => {
    const kept = resumes ? textOf(hostvars[server]!.k3s_pre_restore_token_file)?.split('\n')[0] : undefined
    const currentTokens = [server, ...servers].map((host) => textOf(hostvars[host]!.k3s_current_token_file))
    return kept ?? currentTokens.find((text) => text !== undefined && text !== '') ?? null
  },
)

/** Returns the token of the user `server` in k3s's CSV file `cred/passwd`, without the hash of the CA. */
function tokenOfPasswords(text = ''): string {
  const [, quoted, plain] = /^(?:"(.+)"|(.+)),server,server,/m.exec(text) ?? []
  const password = quoted?.replaceAll('""', '"') ?? plain
  return password === undefined ? '' : `K10::server:${password}`
}

interface TokenFiles {
  k3s_current_token: Text
  k3s_servers: Hosts
  hostvars: HostVars<{
    k3s_pre_restore_token_file?: TaskResult
    k3s_current_token_file?: TaskResult
    k3s_previous_token_file?: TaskResult
    k3s_passwords_file?: TaskResult
  }>
}

/** Returns all tokens that nodes may have, the current one first. An interrupted rotation or restore leaves several. */
export const k3sReplacedTokens = pure((input: TokenFiles) => {
  const others = input.k3s_servers.flatMap((name) => {
    const host = input.hostvars[name]!
    const files = [host.k3s_pre_restore_token_file, host.k3s_current_token_file, host.k3s_previous_token_file]
    return [
      ...files.flatMap((file) => textOf(file)?.split('\n') ?? []),
      tokenOfPasswords(textOf(host.k3s_passwords_file)),
    ]
  })
  return [...new Set([input.k3s_current_token ?? '', ...others])].filter((token) => token !== '')
})

/** Returns the [old, new] pairs to replace in the files of servers, for the token's password and for its CA hash. */
export const k3sTokenChanges = pure(
  (input: TokenFiles & { k3s_restore_token: Text }): (readonly [string, string])[] => {
    const { k3s_restore_token: next } = input
    if (next === null) return []
    const passwordOf = (token: string) => parseToken(token).secret
    const hashOf = (token: string) => token.replace(/::.*$/, '')
    const tokens = k3sReplacedTokens(input)
    return [passwordOf, hashOf]
      .flatMap((part) => [...new Set(tokens.map(part))].map((old) => [old, part(next)] as const))
      .filter(([old, replacement]) => old !== replacement && old !== '')
  },
)

/** Returns the warning of a restore that undoes a change of the token, or null. */
export const k3sTokenRisk = pure(
  (restored: Text, present: Text): Text =>
    restored === null || present === null || parseToken(restored).secret === parseToken(present).secret
      ? null
      : `the restore makes the token of that time valid again. If it was exposed, run ${commandText('token')} afterwards`,
)

/** Whether this node must switch to the release that wrote the data. An agent may stay on an older release. */
export const k3sRestoreSwitches = pure(
  (input: { k3s_restore_release: Text; kube_is_server: boolean; facts: HostFacts }) => {
    const [release, { installed }] = [input.k3s_restore_release, input.facts.k3s]
    if (release === null || installed === null) return false
    return input.kube_is_server ? release !== installed : isOlder(release, installed)
  },
)

/** Returns the reason why the surviving servers cannot hold or serve the restored data, or null if they can. */
export const k3sRestoreRolesProblem = pure(
  (input: {
    k3s_restore_server: string
    k3s_restore_api_host: Text
    k3s_restore_kind: string
    k3s_servers: Hosts
    hostvars: HostVars<{ k3s_server_role: string }>
  }) => {
    const { k3s_restore_server: server } = input
    if (input.k3s_restore_kind === 'sqlite' && input.k3s_servers.length > 1)
      return 'a copy of SQLite can only be restored to a cluster of one server'
    if (input.hostvars[server]!.k3s_server_role === 'control-plane')
      return `${server} runs no etcd: restore on a server that does. If the snapshot is on ${server}, move it to that server first`
    return input.k3s_restore_api_host === null
      ? `all servers with an API are lost: list a new one in the inventory, and repeat ${commandText('restore')}`
      : null
  },
)

/** Returns the final message of a restore, including the remaining manual steps. */
export const k3sRestoreReport = pure(
  (input: {
    from: Text
    k3s_restore_time: Text
    k3s_stale_nodes: readonly string[]
    delete_stale: boolean
    k3s_restore_token: Text
    k3s_token_given: boolean
    token: unknown
    k3s_server_data_dir: string
    k3s_restore_server: string
    k3s_restore_release: Text
    k3s_version: Text
    k3s_has_new_servers?: boolean
    k3s_token_risk?: Text
    /** Whether the restore has left out agents. */
    skips?: boolean
  }) => {
    const skip = input.skips ? { cluster_skip_unreachable: true } : {}
    const { from, k3s_stale_nodes: stale, k3s_restore_token: restored, k3s_restore_release: release } = input
    const isOtherToken = restored !== null && input.k3s_token_given && !restored.endsWith(`:${input.token}`)
    return [
      `the cluster is restored ${from === null ? `to its state at ${input.k3s_restore_time}` : `with the data of ${from}`}`,
      ...(stale.length > 0 && !input.delete_stale
        ? [
            `nodes without a host: ${hostList(stale, { noun: 'node', isWhole: true })}. To delete them, run ${commandText('remove-node', { node: stale.join(','), ...skip })}`,
          ]
        : []),
      ...(release && release !== input.k3s_version
        ? [
            `the servers run ${release}. To stay on it, set it in the inventory (k3s_version) before you run ${commandText('cluster')}`,
          ]
        : []),
      ...(input.k3s_has_new_servers
        ? [
            `to give the new servers their labels, manifests and backup schedule, run ${commandText('cluster', skip)}. For a new address, also run ${commandText('kubeconfig')}`,
          ]
        : []),
      ...(isOtherToken
        ? [
            `the cluster has the token of the restored data again. Set it in the inventory (token) before you run ${commandText('cluster')}: see ` +
              `${input.k3s_server_data_dir}/server/token on ${input.k3s_restore_server}`,
          ]
        : []),
      ...(input.k3s_token_risk ? [input.k3s_token_risk] : []),
    ]
  },
)
