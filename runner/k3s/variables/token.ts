import { decision } from './decision.js'

/** The server that changes the token: the one of an interrupted run, else one that answers. */
export const k3sTokenServer = decision(
  ['k3s_servers', 'hostvars', 'k3s_token_keepers', 'k3s_token_told', 'k3s_answering'],
  (vars) => {
    const { k3s_token_keepers: keepers, k3s_token_told: told } = vars
    const made = vars.k3s_servers.map((host) => vars.hostvars[host]!.k3s_token_made_on)
    return (
      made.find((host) => host !== undefined) ??
      keepers.find((host) => told.includes(host)) ??
      keepers[0] ??
      told[0] ??
      vars.k3s_answering[0]
    )
  },
)

/** What is left to do after a change of the token. */
export const k3sTokenReport = decision(
  ['k3s_token_given', 'token', 'k3s_token_new', 'k3s_server_data_dir', 'k3s_token_server', 'save_token'],
  (vars) => {
    if (!vars.k3s_token_given)
      return 'the cluster has a new token. The inventory has none, so it needs no change'
    if (String(vars.token) === vars.k3s_token_new) return 'the cluster has the token of the inventory'
    return (
      'set the new token in the inventory (token) before you run cluster.yaml. It is the part after the last colon in ' +
      `${vars.k3s_server_data_dir}/server/token on ${vars.k3s_token_server}` +
      (vars.save_token === null ? '' : `, and in ${vars.save_token}`)
    )
  },
)

/** The new token in its short form: K10<hash of the CA>::server:<password> without all that comes before the password. */
export const k3sTokenNew = decision(
  ['ansible_check_mode', 'k3s_token_under_way', 'hostvars', 'k3s_token_server'],
  (vars) =>
    vars.ansible_check_mode && !vars.k3s_token_under_way
      ? 'the-one-that-would-be-made'
      : vars.hostvars[vars.k3s_token_server]!.k3s_token_now!.text!.trim().replace(
          /^K10[0-9a-f]*::[^:]*:/,
          '',
        ),
)

/** What is wrong with a server's answers to the old and the new token; `null` if it refuses only the old one. */
export const k3sRotationProblem = decision([], (vars) => {
  const [old, next] = vars.k3s_token_tried?.results ?? []
  const isRefusal = (stderr = '') => /not authorized|Unauthorized/.test(stderr)
  if (old?.rc === 0) return 'still accepts the old token'
  if (!isRefusal(old?.stderr)) return 'gave no answer to the old token, which may still be valid'
  return isRefusal(next?.stderr) ? 'refuses the new token' : null
})
