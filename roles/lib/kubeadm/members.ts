import type { ProbeHost } from 'tsplay'
import { commandText, outputText, shellScript } from 'tsplay/kit'

/** An etcd member. */
export interface Member {
  /** The ID as a decimal string, because a JavaScript number would lose precision. */
  readonly id: string
  /** The node name; empty until the member has started. */
  readonly name: string
  readonly address: string
  readonly learner: boolean
  /** Whether the member answered a read that requires a quorum. */
  readonly healthy: boolean
  readonly version: string | null
}

/** The properties of a host that identify its etcd member. */
export interface Identity {
  readonly name: string
  readonly addresses: readonly string[]
}

/** A shell function: `etcd URL` calls etcd's JSON gateway, which encodes IDs as strings. It reads `$limit`, in seconds. */
export const etcdFunction = `etcd() {
  pki=/etc/kubernetes/pki/etcd
  curl -sS --noproxy '*' --connect-timeout $(((limit * 3 + 9) / 10)) --max-time "$limit" --cacert "$pki/ca.crt" \\
    --cert "$pki/healthcheck-client.crt" --key "$pki/healthcheck-client.key" "$@" 2>&1 </dev/null
}
`

/** Like `etcdFunction`, but only for reading. A cluster that is not adopted yet may lack curl, so `$kubectl` then sends the requests. */
const readFunction = `${etcdFunction}command -v curl >/dev/null 2>&1 || etcd() {
  pki=/etc/kubernetes/pki/etcd verb=get
  for word; do
    case $word in -d) verb='create --filename=-' ;; esac
    case $word in https://*) path=/\${word#https://*/} ;; *) continue ;; esac
    # shellcheck disable=SC2086 # the words of the verb
    set -- $verb --raw "$path" --kubeconfig=/dev/null "--server=\${word%"$path"}" --tls-server-name=localhost \\
      "--request-timeout=\${limit}s" "--certificate-authority=$pki/ca.crt" \\
      "--client-certificate=$pki/healthcheck-client.crt" "--client-key=$pki/healthcheck-client.key"
    echo '{}' | eval "NO_PROXY='*' $kubectl \\"\\$@\\"" 2>&1 || return
  done
}
`

const listScript = shellScript(
  'kubeadm-members',
  'probe',
  ['limit', 'kubectl'],
  `${readFunction}etcd -d '{}' https://127.0.0.1:2379/v3/cluster/member/list
[ $? != 7 ] || grep -qsx etcd /proc/[0-9]*/comm || echo stopped`,
)

const healthScript = shellScript(
  'kubeadm-member-health',
  'probe',
  ['urls', 'limit', 'kubectl'],
  `${readFunction}set -f
for url in $urls; do
  printf '%s %s\\n' "$url" "$(etcd --globoff --fail-early "$url/health" "$url/version" | tr -d '\\n')" &
done
wait`,
)

interface RawMember {
  readonly ID: string
  readonly name?: string
  readonly peerURLs?: readonly string[]
  readonly clientURLs?: readonly string[]
  readonly isLearner?: boolean
}

function parseList(text: string): readonly RawMember[] {
  try {
    return JSON.parse(text).members ?? []
  } catch {
    return []
  }
}

export interface MemberList {
  readonly members: readonly Member[]
  /** The reason why the members could not be listed, or null. */
  readonly error: string | null
  /** True if no etcd process runs on this server. */
  readonly stopped: boolean
}

/**
 * Lists the members through the server's local etcd, and checks the health of each.
 * @param timeout the time limit of each request, in seconds
 * @param kubectl the quoted command that runs kubectl
 */
export async function readMembers(
  host: ProbeHost,
  timeout: number,
  kubectl = 'kubectl',
): Promise<MemberList> {
  const limit = String(Math.ceil(timeout))
  const output = outputText((await host.query(listScript({ limit, kubectl }))).stdout)
  const raw = parseList(output)
  if (raw.length === 0)
    return {
      members: [],
      error: `etcd is unreachable: ${output.split('\n')[0]}`,
      stopped: /^stopped$/m.test(output),
    }
  const urls = raw.flatMap(({ clientURLs }) => clientURLs?.[0] ?? []).join(' ')
  const lines = outputText((await host.query(healthScript({ urls, limit, kubectl }))).stdout).split('\n')
  const members = raw.map(
    ({ ID: id, name = '', peerURLs = [], clientURLs = [], isLearner: learner = false }) => {
      const healthLine = lines.find((line) => line.startsWith(`${clientURLs[0]} `)) ?? ''
      return {
        id,
        name,
        address: new URL(peerURLs[0]!).hostname.replace(/^\[|\]$/g, ''),
        learner,
        healthy: /"health":"true"/.test(healthLine),
        version: /"etcdserver":"([^"]+)"/.exec(healthLine)?.[1] ?? null,
      }
    },
  )
  return { members, error: null, stopped: false }
}

export const isMemberOf = (member: Member, { name, addresses }: Identity): boolean =>
  member.name === name || addresses.includes(member.address)

export const votes = ({ healthy, learner }: Member): boolean => healthy && !learner

/** Returns the reason why it is unsafe to stop a host's etcd member, if any. An unknown member list is unsafe too. */
export function spareProblem({ members, error }: MemberList, host: Identity): string | undefined {
  if (error !== null) return error
  const down = members.filter((member) => !isMemberOf(member, host) && !votes(member))
  if (down.length === 0) return undefined
  const names = down.map(({ name, address }) => name || address).join(', ')
  return `the etcd member on ${names} does not work. Repair it, or remove it with ${commandText('remove-node')}`
}
