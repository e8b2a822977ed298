import { pure } from 'tsplay'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import type { HostFacts } from 'tsplay/roles/lib/k3s/types.js'

/** Returns the certificates of the reachable nodes, as input for the k3s_certificates module. */
export const k3sCertificateNodes = pure(
  ({
    k3s_nodes: nodes,
    hostvars,
  }: {
    k3s_nodes: Hosts
    hostvars: HostVars<{ k3s_certificate_files?: TaskResult; facts: HostFacts }>
  }) =>
    nodes.flatMap((host) => {
      const text = hostvars[host]!.k3s_certificate_files?.stdout
      return text === undefined ? [] : [{ host, version: hostvars[host]!.facts.k3s.installed, text }]
    }),
)

/** The CA and key files that can be replaced, relative to server/tls. */
const supported = [
  ...['server-ca', 'client-ca', 'request-header-ca', 'etcd/server-ca', 'etcd/peer-ca'].flatMap((name) => [
    `${name}.crt`,
    `${name}.key`,
  ]),
  'service.key',
]

/** Returns the replacements in `root` or in its subdirectory `tls`, and the CA certificates of them that a node has. */
export const k3sGivenAuthorities = pure(
  (root: string, files: readonly { path: string }[], isServer: boolean) => {
    const namesIn = (dir: string) =>
      supported.filter((name) => files.some(({ path }) => path === `${dir}/${name}`))
    const dir = namesIn(`${root}/tls`).length > 0 ? `${root}/tls` : root
    const names = namesIn(dir)
    const used = isServer ? /\.crt$/ : /^(server|client)-ca\.crt$/
    return { supported, dir, names, certificates: names.filter((name) => used.test(name)) }
  },
)
