import { createHash, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { type Provider, useProviders } from '../api/secretCipher.js'
import type { Config } from '../config/config.js'
import { readText, writeFile } from '../core/files.js'
import { encryptionFile, encryptionStateFile } from './sharedFiles.js'

export type KeyType = 'aescbc' | 'secretbox'

/** A stage of key rotation, as shown by `secrets-encrypt status`. */
export type Stage = 'start' | 'prepare' | 'rotate' | 'reencrypt_active' | 'reencrypt_finished'

/** Returns the configured key type, which defaults to aescbc. @throws Error if it is unsupported */
export function keyTypeOf(config: Config): KeyType {
  const type = config.str('secrets-encryption-provider') ?? 'aescbc'
  if (type !== 'aescbc' && type !== 'secretbox')
    throw new Error(`unsupported secrets-encryption-provider ${type}`)
  return type
}

/** Returns the providers in this server's encryption configuration, or undefined if there is no such file. */
export function readProviders(serverDir: string): Provider[] | undefined {
  const text = readText(path.join(serverDir, encryptionFile))
  if (text === undefined) return undefined
  return (JSON.parse(text) as { resources: { providers: Provider[] }[] }).resources[0]?.providers ?? []
}

/** Writes kube-apiserver's encryption configuration. The first provider encrypts, and all of them can decrypt. */
export function writeProviders(serverDir: string, providers: Provider[]): void {
  const text = JSON.stringify({
    kind: 'EncryptionConfiguration',
    apiVersion: 'apiserver.config.k8s.io/v1',
    resources: [{ resources: ['secrets'], providers }],
  })
  writeFile(path.join(serverDir, encryptionFile), text)
}

/** Returns the hash of the encryption configuration, which servers compare with each other. */
export const configHash = (serverDir: string): string =>
  createHash('sha256')
    .update(readText(path.join(serverDir, encryptionFile)) ?? '')
    .digest('hex')

export const writeStage = (serverDir: string, stage: Stage): void =>
  writeFile(path.join(serverDir, encryptionStateFile), `${stage}-${configHash(serverDir)}`)

export const readStage = (serverDir: string): string | undefined =>
  readText(path.join(serverDir, encryptionStateFile))

export const newKey = (name: string): { name: string; secret: string } => ({
  name,
  secret: randomBytes(32).toString('base64'),
})

/**
 * Loads the encryption keys at startup. With `secrets-encryption`, a server without a configuration file generates its own key.
 * Without that setting, it loads no keys at all.
 */
export function loadEncryption(config: Config, serverDir: string): void {
  if (!config.bool('secrets-encryption')) return void useProviders([{ identity: {} }])
  const type = keyTypeOf(config)
  if (!fs.existsSync(path.join(serverDir, encryptionFile)))
    writeProviders(serverDir, [{ [type]: { keys: [newKey(`${type}key`)] } }, { identity: {} }])
  if (readStage(serverDir) === undefined) writeStage(serverDir, 'start')
  useProviders(readProviders(serverDir) ?? [])
}
