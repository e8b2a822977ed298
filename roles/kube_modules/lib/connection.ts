import type { ProbeHost } from 'tsplay'
import { bool, expandPath, joinExpandedWords, joinWords, name, path } from 'tsplay/kit'
import type { Client } from './client.js'

/** How modules of Ansible's collection for Kubernetes reach the cluster. */
export const connectionArgs = {
  kubeconfig: path
    .optional()
    .describe(
      'kubeconfig file on the host. Default: the file that `kubectl` uses, or on a k3s server the one of k3s.',
    ),
  context: name
    .refine((v) => !v.startsWith('-'), 'is not the name of a context')
    .optional()
    .describe('Context in the kubeconfig file.'),
  validate_certs: bool.default(true).describe('Verify the TLS certificate of the API server.'),
}

export interface Connection {
  readonly kubeconfig?: string | undefined
  readonly context?: string | undefined
  readonly validate_certs: boolean
}

const own = `if command -v kubectl >/dev/null 2>&1; then exec kubectl "$@"; else exec /usr/local/bin/k3s kubectl "$@"; fi`

/** The kubectl of the host, or the one in k3s. */
export function clientOf(host: ProbeHost, { kubeconfig, context, validate_certs }: Connection): Client {
  const command = joinWords([
    ...['sh', '-c', own, 'kubectl'],
    ...(context === undefined ? [] : ['--context', context]),
    ...(validate_certs ? [] : ['--insecure-skip-tls-verify']),
  ])
  const file = kubeconfig === undefined ? '' : ` --kubeconfig ${joinExpandedWords([kubeconfig])}`
  return { host, kubectl: command + file, timeout: 60 }
}

/** helm finds the cluster by the same file; on a server of k3s it has to be told where that is. */
export const useKubeconfig = `${expandPath}if [ -n "$kubeconfig" ]; then
  fs_expand "$kubeconfig"
  KUBECONFIG=$fs_path
elif [ -z "\${KUBECONFIG-}" ] && [ ! -e "\${HOME-}/.kube/config" ] && [ -r /etc/rancher/k3s/k3s.yaml ]; then
  KUBECONFIG=/etc/rancher/k3s/k3s.yaml
fi
[ -z "\${KUBECONFIG-}" ] || export KUBECONFIG
fs_expand "$binary"
binary=$(command -v "$fs_path") || { printf '%s\\n' "$fs_path is not installed on this host" >&2; exit 1; }
helm() { "$binary" "$@"; }
`

export const helmBinary = name.default('helm').describe('Name or path of helm on the host.')
