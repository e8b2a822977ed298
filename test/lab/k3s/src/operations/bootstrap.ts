import { createCipheriv, createDecipheriv, pbkdf2Sync, randomBytes } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { log } from '../core/log.js'
import { localKv, update } from '../store/store.js'
import { bootstrapPaths, readShared, type SharedFiles } from './sharedFiles.js'

/** The datastore key of the files that all servers share, which are encrypted with the token. */
export const bootstrapKey = '/bootstrap'

/** The encrypted shared files. A snapshot can be restored only with the token that was valid when it was taken. */
export interface Sealed {
  salt: string
  iv: string
  tag: string
  data: string
}

function keyFrom(token: string, salt: Buffer): Buffer {
  return pbkdf2Sync(token, salt, 4096, 32, 'sha1')
}

export function seal(files: SharedFiles, token: string): Sealed {
  const [salt, iv] = [randomBytes(8), randomBytes(12)]
  const cipher = createCipheriv('aes-256-gcm', keyFrom(token, salt), iv)
  const data = Buffer.concat([cipher.update(JSON.stringify(files), 'utf8'), cipher.final()])
  const toBase64 = (buffer: Buffer): string => buffer.toString('base64')
  return { salt: toBase64(salt), iv: toBase64(iv), tag: toBase64(cipher.getAuthTag()), data: toBase64(data) }
}

/** Decrypts the shared files. @throws Error with k3s's message if the token is wrong */
export function unseal(sealed: Sealed, token: string): SharedFiles {
  const bytes = (text: string): Buffer => Buffer.from(text, 'base64')
  const decipher = createDecipheriv('aes-256-gcm', keyFrom(token, bytes(sealed.salt)), bytes(sealed.iv))
  decipher.setAuthTag(bytes(sealed.tag))
  try {
    return JSON.parse(Buffer.concat([decipher.update(bytes(sealed.data)), decipher.final()]).toString('utf8'))
  } catch {
    throw new Error('bootstrap data already found and encrypted with different token')
  }
}

const readCurrentFiles = ({ config, dirs }: ServerContext): SharedFiles =>
  readShared(dirs.server, bootstrapPaths(config.bool('secrets-encryption')))

/**
 * Stores the shared files in the datastore. Existing data is kept unless `override` is set, so a key that a server generates on
 * a later start does not reach the other servers.
 */
export async function saveShared(
  context: ServerContext,
  override: boolean,
  extraFiles: SharedFiles = {},
): Promise<void> {
  log('info', 'Saving cluster bootstrap data to datastore')
  const sealed = seal({ ...readCurrentFiles(context), ...extraFiles }, context.token)
  await update<Sealed>(context.store, bootstrapKey, (old) => {
    if (old !== undefined && !override) log('warning', 'Bootstrap key already exists')
    return override ? sealed : (old ?? sealed)
  })
}

/** Returns the shared files for a joining server: from the datastore, or else from this server's disk. */
export async function sharedFiles(context: ServerContext): Promise<SharedFiles> {
  const sealed = localKv(context.store).data.get(bootstrapKey)?.value as Sealed | undefined
  return sealed === undefined ? readCurrentFiles(context) : unseal(sealed, context.token)
}
