import path from 'node:path'
import type { Dirs } from '../api/context.js'
import { readText, writeIfChanged } from '../core/files.js'
import { certificatesOf } from '../core/tokens.js'

const kubeconfigs: Record<string, string> = {
  admin: 'client-admin',
  'api-server': 'client-kube-apiserver',
  'cloud-controller': 'client-k3s-cloud-controller',
  controller: 'client-controller',
  scheduler: 'client-scheduler',
  supervisor: 'client-supervisor',
}

function kubeconfig(dirs: Dirs, stem: string, port: number): string {
  const file = (name: string): string => path.join(dirs.tls, name)
  return `apiVersion: v1
clusters:
- cluster:
    server: https://127.0.0.1:${port}
    certificate-authority: ${file('server-ca.crt')}
  name: local
contexts:
- context:
    cluster: local
    namespace: default
    user: user
  name: Default
current-context: Default
kind: Config
preferences: {}
users:
- name: user
  user:
    client-certificate: ${file(`${stem}.crt`)}
    client-key: ${file(`${stem}.key`)}
`
}

/** Writes the files under server/ that the control plane components need. `port` is kube-apiserver's internal port. */
export function writeServerFiles(dirs: Dirs, port: number): void {
  for (const [name, stem] of Object.entries(kubeconfigs))
    writeIfChanged(path.join(dirs.server, 'cred', `${name}.kubeconfig`), kubeconfig(dirs, stem, port))
  for (const name of ['client-ca', 'server-ca']) {
    const [first] = certificatesOf(readText(path.join(dirs.tls, `${name}.crt`)) ?? '')
    if (first !== undefined)
      writeIfChanged(path.join(dirs.tls, `${name}.nochain.crt`), first.toString(), 0o644)
  }
  const key = /-----BEGIN[\s\S]*?-----END[^\n]*\n?/.exec(readText(path.join(dirs.tls, 'service.key')) ?? '')
  if (key !== null) writeIfChanged(path.join(dirs.tls, 'service.current.key'), key[0])
}
