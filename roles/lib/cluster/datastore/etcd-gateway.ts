import { joinWords } from 'tsplay/kit'
import { kubectlLine } from '../../kubernetes/args.js'

export type Distribution = 'k3s' | 'kubeadm'

const gateways = {
  k3s: { port: 2382, ca: 'server-ca', client: 'client' },
  kubeadm: { port: 2379, ca: 'ca', client: 'healthcheck-client' },
} as const

/**
 * Returns the value of `$gateway`: a kubectl command for the JSON gateway of a server's own etcd. Hosts need neither curl nor etcdctl.
 * @param pki the directory with the CAs of the server
 */
export function gatewayCommand(distribution: Distribution, kubectl: string, pki: string): string {
  const { port, ca, client } = gateways[distribution]
  return `${kubectlLine(kubectl)} ${joinWords([
    '--kubeconfig=/dev/null',
    `--server=https://127.0.0.1:${port}`,
    '--tls-server-name=localhost',
    `--certificate-authority=${pki}/etcd/${ca}.crt`,
    `--client-certificate=${pki}/etcd/${client}.crt`,
    `--client-key=${pki}/etcd/${client}.key`,
  ])}`
}

/** A shell function: `etcd PATH JSON` prints the answer of etcd, or the error. It reads `$gateway`, and `$limit` in seconds. */
export const gatewayFunction = `etcd() {
  printf '%s\\n' "$2" | eval "$gateway create --filename=- --raw \\"/v3/\\$1\\" --request-timeout=\${limit}s" 2>&1
}
`

/** The state of one member, as it reports itself. */
export interface MemberStatus {
  readonly revision: string
  readonly hasLeader: boolean
  /** The alarms of all members, such as NOSPACE. */
  readonly alarms: readonly string[]
  readonly sizeKib: number
  readonly usedKib: number
}

/** Parses the answer to `maintenance/status`. Returns null for an error. */
export function parseMemberStatus(text: string): MemberStatus | null {
  const json = /^\{.*"dbSize".*\}$/m.exec(text)?.[0]
  if (json === undefined) return null
  const { header, leader = '0', errors = [], dbSize, dbSizeInUse = dbSize } = JSON.parse(json)
  return {
    revision: header.revision,
    hasLeader: leader !== '0',
    alarms: [...new Set(errors.join(' ').match(/NOSPACE|CORRUPT/g) as string[] | null)],
    sizeKib: Number(dbSize) / 1024,
    usedKib: Number(dbSizeInUse) / 1024,
  }
}
