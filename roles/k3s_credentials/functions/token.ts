import { pure } from 'tsplay'
import { commandText } from 'tsplay/kit'
import type { Hosts, HostVars, LoopResult, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { healthyFirst } from 'tsplay/roles/lib/k3s/power-order.js'
import { parseToken } from 'tsplay/roles/lib/ownership/k3s/token.js'
import type { Change, Request } from 'tsplay/roles/lib/state/request.js'
import type { State } from 'tsplay/roles/lib/state/state.js'
import type { Results } from '../interface.js'

/** Returns the server that rotates the token: the one that an interrupted run used, otherwise any responding server. */
export const k3sTokenServer = pure(
  (input: {
    k3s_servers: Hosts
    hostvars: HostVars<Partial<Pick<Results, 'k3s_token_selected_server'>>>
    k3s_token_servers_with_old: Hosts
    k3s_token_servers_with_new: Hosts
    kube_answering: Hosts
  }) => {
    const { k3s_token_servers_with_old: withOldToken, k3s_token_servers_with_new: withNewToken } = input
    const tokenHosts = input.k3s_servers.map((host) => input.hostvars[host]!.k3s_token_selected_server)
    return (
      tokenHosts.find((host) => host !== undefined) ??
      withOldToken.find((host) => withNewToken.includes(host)) ??
      withOldToken[0] ??
      withNewToken[0] ??
      input.kube_answering[0]
    )
  },
)

/** Returns the final message of a token rotation. */
export const k3sTokenReport = pure(
  (input: {
    k3s_token_given: boolean
    token: unknown
    k3s_token_new: string
    k3s_server_data_dir: string
    k3s_token_server: string
    save_token: Text
  }) => {
    if (!input.k3s_token_given)
      return 'the cluster has a new token. The inventory has none, so it needs no change'
    if (String(input.token) === input.k3s_token_new) return 'the cluster has the token of the inventory'
    return (
      `set the new token in the inventory (token) before you run ${commandText('cluster')}. It is the part after the last colon in ` +
      `${input.k3s_server_data_dir}/server/token on ${input.k3s_token_server}` +
      (input.save_token === null ? '' : `, and in ${input.save_token}`)
    )
  },
)

/** Returns the new token in its short form: only the password from K10<CA hash>::server:<password>. */
export const k3sTokenNew = pure(
  (input: {
    ansible_check_mode: boolean
    k3s_token_rotation_in_progress: boolean
    hostvars: HostVars<{ k3s_token_after_rotation?: TaskResult }>
    k3s_token_server: string
  }) =>
    input.ansible_check_mode && !input.k3s_token_rotation_in_progress
      ? 'the-one-that-would-be-made'
      : parseToken(input.hostvars[input.k3s_token_server]!.k3s_token_after_rotation!.text!).secret,
)

/** Checks that a server rejects the old token and accepts the new one. Returns the problem, or null. */
export const k3sRotationProblem = pure((input: { k3s_token_test_results?: LoopResult }) => {
  const [old, next] = input.k3s_token_test_results?.results ?? []
  const isUnauthorized = (stderr = '') => /not authorized|Unauthorized/.test(stderr)
  if (old?.rc === 0) return 'still accepts the old token'
  if (!isUnauthorized(old?.stderr)) return 'did not respond to the old token, which may still be valid'
  return isUnauthorized(next?.stderr) ? 'refuses the new token' : null
})

/** Returns the restarts of a token change. A given token may be the one that the cluster has. */
export const k3sTokenRequest = pure(
  (state: State, hosts: Hosts, { given, batch }: { given: boolean; batch: Request['batch'] }): Request => {
    const warning = 'earlier snapshots need the old token, which the servers keep in server/token-until-TIME'
    const changes = hosts.flatMap((host): Change[] => {
      const role = state.hosts[host]?.role
      const condition = role === 'agent' || given ? 'if it has the old token' : undefined
      return role ? [{ host, action: 'restart', stops: 'service', condition, warning }] : []
    })
    return { batch, phases: healthyFirst(state, { name: 'token', changes }) }
  },
)
