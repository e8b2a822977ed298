import path from 'node:path'
import { leaves } from './serverPki.js'

const agentFiles: Record<string, string[]> = {
  'kube-proxy': ['client-kube-proxy'],
  kubelet: ['client-kubelet', 'serving-kubelet'],
  'k3s-controller': ['client-k3s-controller'],
}
const agent = Object.keys(agentFiles)
const server = [
  'api-server',
  'admin',
  'auth-proxy',
  'cloud-controller',
  'controller-manager',
  'etcd',
  'scheduler',
  'supervisor',
  'k3s-server',
]

/** The names that `k3s certificate --service` accepts. */
export const serviceNames = { agent, all: [...server, ...agent] }

/** Returns the certificate paths of the services, without `.crt` or `.key`. The CAs belong to no service. */
export function filesOf(dirs: { tls: string; agent: string }, services: readonly string[]): string[] {
  return services.flatMap((service) => [
    ...leaves.filter((leaf) => leaf.service === service).map((leaf) => path.join(dirs.tls, leaf.file)),
    ...(agentFiles[service] ?? []).map((file) => path.join(dirs.agent, file)),
  ])
}
