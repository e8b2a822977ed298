import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'
import { log, reason } from '../core/log.js'
import { compareVersions, version } from '../core/version.js'
import type { NetworkOptions } from '../node/network.js'
import { issue } from '../pki/issue.js'
import { mustReadPair, type readPair } from '../pki/serverPki.js'
import type { ServerContext } from './context.js'
import { createObject, getObject, nodePasswordSecret } from './objects.js'
import { type KubeObject, secrets } from './resources.js'
import { forbidden } from './status.js'

/** A node's request for its certificates. */
export interface Registration {
  name: string
  password: string
  version: string
  addresses: string[]
}

/** The response to a registration. */
export interface RegistrationReply {
  clientCa: string
  serverCa: string
  client: NonNullable<ReturnType<typeof readPair>>
  serving: NonNullable<ReturnType<typeof readPair>>
  proxy: NonNullable<ReturnType<typeof readPair>>
  controller: NonNullable<ReturnType<typeof readPair>>
  clusterDns: string
  clusterDomain: string
  network: NetworkOptions
}

function hash(password: string, salt: string): string {
  return createHash('sha256').update(`${salt}:${password}`).digest('hex')
}

/** Verifies a node password, which the first registration sets. An unreadable Secret skips the check. @throws ApiError 403 */
async function checkPassword(context: ServerContext, name: string, password: string): Promise<void> {
  const kv = await context.store.read()
  const secretName = nodePasswordSecret(name)
  let secret: KubeObject | undefined
  try {
    secret = getObject(kv, secrets, 'kube-system', secretName)
  } catch (error) {
    return void log('warning', `Failed to ensure node-password secret for node ${name}: ${reason(error)}`)
  }
  if (secret === undefined) {
    const salt = randomBytes(8).toString('hex')
    await createObject(
      context.store,
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: secretName },
        immutable: true,
        data: { hash: `${salt}$${hash(password, salt)}` },
      },
      'kube-system',
    )
    return
  }
  const [salt = '', expected = ''] = String(secret.data?.hash ?? '').split('$')
  const actual = Buffer.from(hash(password, salt))
  if (actual.length !== expected.length || !timingSafeEqual(actual, Buffer.from(expected))) {
    throw forbidden(`unable to verify password for node ${name}: hash does not match`)
  }
}

/** Verifies a node's password and issues its certificates. @throws ApiError 403 if another host has registered the name */
export async function registerNode(context: ServerContext, body: Registration): Promise<RegistrationReply> {
  await checkPassword(context, body.name, body.password)
  if (compareVersions(body.version, version) > 0)
    log(
      'error',
      `kubelet of ${body.name} (${body.version}) is newer than the apiserver (${version}): unsupported skew`,
    )
  const { tls } = context.dirs
  const client = mustReadPair(tls, 'client-ca')
  const server = mustReadPair(tls, 'server-ca')
  const days = 365
  return {
    clientCa: client.cert,
    serverCa: server.cert,
    client: issue({
      commonName: `system:node:${body.name}`,
      organizations: ['system:nodes'],
      ca: client,
      uses: 'client',
      days,
    }),
    serving: issue({
      commonName: body.name,
      ca: server,
      hosts: [body.name, '127.0.0.1', ...body.addresses],
      uses: 'server',
      days,
    }),
    proxy: issue({ commonName: 'system:kube-proxy', ca: client, uses: 'client', days }),
    controller: issue({ commonName: 'system:k3s-controller', ca: client, uses: 'client', days }),
    clusterDns: context.critical['cluster-dns'] ?? '',
    clusterDomain: context.critical['cluster-domain'] ?? '',
    network: {
      clusterCidr: context.critical['cluster-cidr'] ?? '',
      backend: context.critical['flannel-backend'] ?? 'vxlan',
      kubeProxy: !context.config.bool('disable-kube-proxy'),
      networkPolicy: !context.config.bool('disable-network-policy'),
    },
  }
}
