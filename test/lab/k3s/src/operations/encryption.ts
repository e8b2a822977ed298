import type { ServerContext } from '../api/context.js'
import { changeObject, listObjects } from '../api/objects.js'
import { secrets } from '../api/resources.js'
import { type Key, type Provider, useProviders } from '../api/secretCipher.js'
import { applyFault } from '../core/faults.js'
import { log, reason, sleep } from '../core/log.js'
import { requireCore } from '../core/notify.js'
import { compareVersions, version } from '../core/version.js'
import { saveShared } from './bootstrap.js'
import { type KeyType, keyTypeOf, newKey, readProviders, writeProviders } from './encryptionFile.js'
import { enterStage, hasKeys, publishEncryptionStage, requireStage } from './encryptionStatus.js'
import { encryptionFile, readShared } from './sharedFiles.js'

/** A request to either advance to a rotation stage, or to enable or disable encryption. */
export interface EncryptionRequest {
  stage?: 'prepare' | 'rotate' | 'reencrypt_active' | 'rotate_keys'
  enable?: boolean
  force?: boolean
  skip?: boolean
}

/** The encryption keys, by key type. */
interface Keys {
  aescbc: Key[]
  secretbox: Key[]
}

function keysOf(providers: readonly Provider[]): Keys {
  const keysOfType = (type: KeyType): Key[] => providers.flatMap((provider) => provider[type]?.keys ?? [])
  return { aescbc: keysOfType('aescbc'), secretbox: keysOfType('secretbox') }
}

/** Writes the keys with the configured type first, activates them and saves them to the datastore. */
async function activateKeys(context: ServerContext, keys: Keys, enable: boolean): Promise<void> {
  const type = keyTypeOf(context.config)
  const other: KeyType = type === 'aescbc' ? 'secretbox' : 'aescbc'
  const primary: Provider = { [type]: { keys: keys[type] } }
  const secondary: Provider[] = keys[other].length > 0 ? [{ [other]: { keys: keys[other] } }] : []
  const providers: Provider[] = enable
    ? [primary, ...secondary, { identity: {} }]
    : [{ identity: {} }, primary]
  writeProviders(context.dirs.server, providers)
  useProviders(providers)
  await saveShared(context, true)
}

/** Rewrites every Secret with the active key. Then removes the old key, unless `skip` is set. */
async function reencrypt(context: ServerContext, skip: boolean): Promise<void> {
  await sleep(1000)
  const all = listObjects(await context.store.read(), secrets)
  for (const { metadata } of all)
    await changeObject(context.store, secrets, metadata.namespace, metadata.name, (old) => old)
  log('info', `reencrypted ${all.length} secrets`)
  if (skip) return publishEncryptionStage(context)
  const type = keyTypeOf(context.config)
  const other: KeyType = type === 'aescbc' ? 'secretbox' : 'aescbc'
  const keys = keysOf(readProviders(context.dirs.server) ?? [])
  if (keys[type].length > 1) keys[type].pop()
  else keys[other].pop()
  await activateKeys(context, keys, true)
  await enterStage(context, 'reencrypt_finished')
  await saveShared(context, true)
}

/** Whether a release can enable encryption on an existing cluster: since v1.33.7+k3s3, v1.34.3+k3s3 and v1.35.0+k3s3. */
export function canEnableLater(release: string = version): boolean {
  const first = ['v1.35.0+k3s3', 'v1.34.3+k3s3', 'v1.33.7+k3s3'].find(
    (each) => compareVersions(release, `${each.split('.').slice(0, 2).join('.')}.0`) >= 0,
  )
  return first !== undefined && compareVersions(release, first) >= 0
}

async function enable(context: ServerContext, wanted: boolean): Promise<void> {
  const providers = readProviders(context.dirs.server)
  if (providers === undefined) {
    if (!wanted || !canEnableLater()) throw new Error('open : no such file or directory')
    log('info', 'Enabling secrets encryption with identity provider, restart with secrets-encryption')
    writeProviders(context.dirs.server, [{ identity: {} }])
    return saveShared(context, true, readShared(context.dirs.server, [encryptionFile]))
  }
  if (hasKeys(providers[0]) === wanted)
    return log('info', `Secrets encryption already ${wanted ? 'enabled' : 'disabled'}`)
  const type = keyTypeOf(context.config)
  if (wanted && keysOf(providers)[type].length === 0)
    throw new Error(`cannot enable secrets encryption with ${type} key type, no keys found`)
  await activateKeys(context, keysOf(providers), wanted)
  await reencrypt(context, true)
}

const stableStages = ['start', 'reencrypt_finished']

async function advanceStage(
  context: ServerContext,
  { stage, force, skip }: EncryptionRequest,
): Promise<void> {
  const allowedStages = {
    prepare: stableStages,
    rotate: ['prepare'],
    reencrypt_active: ['rotate'],
    rotate_keys: stableStages,
  }
  if (stage === undefined) throw new Error('unknown stage requested')
  if (force !== true || stage === 'rotate_keys') requireStage(context, allowedStages[stage])
  const type = keyTypeOf(context.config)
  if (type === 'secretbox' && stage !== 'rotate_keys')
    throw new Error(
      `${stage === 'reencrypt_active' ? 'reencrypt' : stage} does not support secretbox key type, use rotate-keys instead`,
    )
  const keys = keysOf(readProviders(context.dirs.server) ?? [])
  const fresh = newKey(`${type}key-${new Date().toISOString().replace(/\.\d+/, '')}`)
  if (stage === 'reencrypt_active') {
    await enterStage(context, 'reencrypt_active')
    return void reencrypt(context, skip === true).catch((error: unknown) => log('error', reason(error)))
  }
  if (stage === 'rotate_keys') {
    await enterStage(context, 'reencrypt_active')
    keys[type] = [fresh, ...keys[type]]
  } else
    keys[type] =
      stage === 'prepare' ? [...keys[type], fresh] : [...keys[type].slice(-1), ...keys[type].slice(0, -1)]
  await activateKeys(context, keys, true)
  if (stage === 'rotate_keys') return reencrypt(context, false)
  await enterStage(context, stage)
  await saveShared(context, true)
}

/** Handles a `k3s secrets-encrypt` request. @throws Error if the stage is wrong or the servers' configurations differ */
export async function handleEncryptionRequest(
  context: ServerContext,
  request: EncryptionRequest,
): Promise<null> {
  requireCore()
  await applyFault('secrets-encrypt', context.nodeName)
  await context.store.read()
  if (request.enable === undefined) await advanceStage(context, request)
  else await enable(context, request.enable)
  return null
}
