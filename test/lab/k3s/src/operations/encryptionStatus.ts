import type { ServerContext } from '../api/context.js'
import { changeObject, getObject, listObjects } from '../api/objects.js'
import { type KubeObject, nodes } from '../api/resources.js'
import type { Provider } from '../api/secretCipher.js'
import { reason } from '../core/log.js'
import { requireCore } from '../core/notify.js'
import { localKv } from '../store/store.js'
import {
  configHash,
  type KeyType,
  readProviders,
  readStage,
  type Stage,
  writeStage,
} from './encryptionFile.js'

/** The response to `k3s secrets-encrypt status`. */
export interface EncryptionStatus {
  stage: string
  activekey: string
  enable?: boolean
  hashmatch?: boolean
  hasherror?: string
  inactivekeys?: string[]
}

const hashAnnotation = 'k3s.io/encryption-config-hash'
const roleLabel = 'node-role.kubernetes.io/control-plane'
const labels: Record<KeyType, string> = { aescbc: 'AES-CBC', secretbox: 'XSalsa20-POLY1305' }

async function annotate(context: ServerContext, hash: string): Promise<void> {
  await changeObject(context.store, nodes, undefined, context.nodeName, (node) => ({
    ...node,
    metadata: { ...node.metadata, annotations: { ...node.metadata.annotations, [hashAnnotation]: hash } },
  }))
}

/** Annotates this server's Node with the stage and hash of the configuration that it has loaded. */
export async function publishEncryptionStage(context: ServerContext): Promise<void> {
  const hash = readStage(context.dirs.server)
  if (context.config.bool('secrets-encryption') && hash !== undefined) await annotate(context, hash)
}

/** Records a stage on the Node and, except for the transient `reencrypt_active`, on disk. */
export async function enterStage(context: ServerContext, stage: Stage): Promise<void> {
  await annotate(context, `${stage}-${configHash(context.dirs.server)}`)
  if (stage !== 'reencrypt_active') writeStage(context.dirs.server, stage)
}

/** @throws Error if the servers have loaded different configurations */
function compareHashes(context: ServerContext): void {
  const hash = (node: KubeObject | undefined): string | undefined =>
    node?.metadata.annotations?.[hashAnnotation]
  const servers = listObjects(localKv(context.store), nodes).filter(
    (node) => node.metadata.labels?.[roleLabel] === 'true' && hash(node) !== undefined,
  )
  const other = servers.find((node) => hash(node) !== hash(servers[0]))
  if (other !== undefined)
    throw new Error(`hash does not match between ${servers[0]?.metadata.name} and ${other.metadata.name}`)
}

/** Returns the stage and hash from this server's Node. @throws Error if they are missing */
function localStage(context: ServerContext): { stage: string; hash: string } {
  const { nodeName, store } = context
  const node = getObject(localKv(store), nodes, undefined, nodeName)
  if (node === undefined) throw new Error(`nodes "${nodeName}" not found`)
  if (node.metadata.labels?.[roleLabel] === undefined)
    throw new Error(`cannot manage secrets encryption on non control-plane node ${nodeName}`)
  const [stage, hash] = node.metadata.annotations?.[hashAnnotation]?.split('-') ?? []
  if (stage === undefined || hash === undefined) throw new Error(`missing annotation on node ${nodeName}`)
  return { stage, hash }
}

/** @throws Error unless all servers have loaded this server's configuration and are at one of the allowed stages */
export function requireStage(context: ServerContext, allowed: readonly string[]): void {
  compareHashes(context)
  const { stage, hash } = localStage(context)
  if (!allowed.includes(stage)) throw new Error(`incorrect stage: ${stage} found on node ${context.nodeName}`)
  if (hash !== configHash(context.dirs.server))
    throw new Error(`invalid hash: ${hash} found on node ${context.nodeName}`)
}

/** Whether a provider encrypts. */
export const hasKeys = (provider: Provider | undefined): boolean =>
  provider?.aescbc !== undefined || provider?.secretbox !== undefined

/** Handles a `k3s secrets-encrypt status` request. */
export async function encryptionStatus(context: ServerContext): Promise<EncryptionStatus> {
  requireCore()
  await context.store.read()
  const providers = readProviders(context.dirs.server)
  if (providers === undefined) return { stage: '', activekey: '' }
  const keys = providers.flatMap((provider) =>
    (['aescbc', 'secretbox'] as const).flatMap((type) =>
      (provider[type]?.keys ?? []).map((key) => `${labels[type]} ${key.name}`),
    ),
  )
  const enable = hasKeys(providers[0])
  const hashes = ((): Partial<EncryptionStatus> => {
    try {
      compareHashes(context)
      return { hashmatch: true }
    } catch (error) {
      return { hasherror: reason(error) }
    }
  })()
  const inactive = enable ? keys.slice(1) : keys
  return {
    stage: localStage(context).stage,
    activekey: enable ? (keys[0] ?? '') : '',
    enable,
    ...hashes,
    ...(inactive.length === 0 ? {} : { inactivekeys: inactive }),
  }
}
