import fs from 'node:fs'
import path from 'node:path'
import type { RegistrationReply } from '../api/register.js'
import { type KubeObject, nodes, pathOf } from '../api/resources.js'
import { type Client, HttpError } from '../core/client.js'
import { writeIfChanged } from '../core/files.js'
import { log, reason, sleep } from '../core/log.js'
import { version } from '../core/version.js'
import { nodePassword } from './identity.js'
import { configuredLabels, flannelAnnotations, newNode, nodeAddresses } from './nodeObject.js'
import type { KubeletOptions } from './options.js'

/** Writes the certificates issued to this node, its kubeconfigs and the kubelet configuration. */
export function writeCertificates(options: KubeletOptions, registration: RegistrationReply): void {
  for (const name of ['', 'etc', 'etc/kubelet.conf.d']) {
    fs.mkdirSync(path.join(options.agentDir, name), { recursive: true })
    fs.chmodSync(path.join(options.agentDir, name), 0o700)
  }
  const put = (name: string, text: string, mode: number): void =>
    writeIfChanged(path.join(options.agentDir, name), text, mode)
  put('server-ca.crt', registration.serverCa, 0o600)
  put('client-ca.crt', registration.clientCa, 0o600)
  for (const [stem, pair] of [
    ['client-kubelet', registration.client],
    ['serving-kubelet', registration.serving],
    ['client-kube-proxy', registration.proxy],
    ['client-k3s-controller', registration.controller],
  ] as const) {
    put(`${stem}.crt`, pair.cert, 0o600)
    put(`${stem}.key`, pair.key, 0o600)
  }
  for (const component of ['kubelet', 'kubeproxy', 'k3scontroller'])
    put(
      `${component}.kubeconfig`,
      `apiVersion: v1\nkind: Config\nclusters:\n- name: local\n  cluster:\n    server: ${options.base}\n`,
      0o600,
    )
  put(
    'etc/kubelet.conf.d/00-k3s-defaults.conf',
    'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n',
    0o600,
  )
}

const rejectionMessage =
  "Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password' may not match " +
  'server node-passwd entry, try enabling a unique node name with the --with-node-id flag'

/** Registers with the cluster, retrying until it is accepted. Logs each failure, as k3s does. */
export async function registerUntilDone(options: KubeletOptions): Promise<RegistrationReply> {
  const body = { name: options.name, password: nodePassword(), version, addresses: [options.ip] }
  for (;;) {
    try {
      return await options.supervisor.call<RegistrationReply>('POST', '/v1-k3s/node-register', body)
    } catch (error) {
      const message = error instanceof HttpError && error.status === 403 ? rejectionMessage : reason(error)
      log('info', `Waiting to retrieve agent configuration; server is not ready: ${message}`)
      options.onServerUnreachable?.()
      await sleep(2000)
    }
  }
}

/** Creates the Node, or updates the labels and annotations of an existing one. Taints are set only on creation. */
export async function ensureNode(options: KubeletOptions, api: Client, backend: string): Promise<void> {
  const { name, ip, config, argv } = options
  const node = newNode(name, config, nodeAddresses(name, ip, config), argv)
  const flannel = backend === 'none' ? {} : flannelAnnotations(config, backend)
  const wanted = {
    ...node,
    metadata: { ...node.metadata, annotations: { ...node.metadata.annotations, ...flannel } },
  }
  for (;;) {
    try {
      const old = await api
        .call<KubeObject>('GET', pathOf(nodes, undefined, name))
        .catch((error: unknown) => {
          if (error instanceof HttpError && error.status === 404) return undefined
          throw error
        })
      if (old === undefined) await api.call('POST', pathOf(nodes), wanted)
      else
        await api.call('PATCH', pathOf(nodes, undefined, name), {
          metadata: { labels: configuredLabels(config), annotations: wanted.metadata.annotations },
        })
      log(
        'info',
        old === undefined ? `Successfully registered node ${name}` : `Node ${name} was previously registered`,
      )
      return
    } catch (error) {
      log('error', `Unable to register node ${name} with API server: ${reason(error)}`)
      options.onServerUnreachable?.()
      await sleep(1000)
    }
  }
}
