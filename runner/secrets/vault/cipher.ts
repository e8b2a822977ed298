import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  pbkdf2Sync,
  randomBytes,
  timingSafeEqual,
} from 'node:crypto'
import type { Envelope } from './envelope.js'

interface Keys {
  readonly key: Buffer
  readonly hmacKey: Buffer
  readonly iv: Buffer
}

/** Derives the keys and the IV in the same way as ansible-vault. */
function keysOf(password: string, salt: Buffer): Keys {
  const derived = pbkdf2Sync(password, salt, 10_000, 80, 'sha256')
  return { key: derived.subarray(0, 32), hmacKey: derived.subarray(32, 64), iv: derived.subarray(64) }
}

const hmacOf = ({ hmacKey }: Keys, ciphertext: Buffer): Buffer =>
  createHmac('sha256', hmacKey).update(ciphertext).digest()

/** Decrypts an envelope. Returns undefined if the password is wrong. */
export function decrypt({ salt, hmac, ciphertext }: Envelope, password: string): Buffer | undefined {
  const keys = keysOf(password, salt)
  const expected = hmacOf(keys, ciphertext)
  if (hmac.length !== expected.length || !timingSafeEqual(hmac, expected)) return undefined
  const decipher = createDecipheriv('aes-256-ctr', keys.key, keys.iv)
  const padded = Buffer.concat([decipher.update(ciphertext), decipher.final()])
  return padded.subarray(0, padded.length - padded.at(-1)!)
}

export function encrypt(
  content: Buffer,
  password: string,
  id: string | undefined,
  salt: Buffer = randomBytes(32),
): Envelope {
  const keys = keysOf(password, salt)
  const padLength = 16 - (content.length % 16)
  const cipher = createCipheriv('aes-256-ctr', keys.key, keys.iv)
  const ciphertext = Buffer.concat([
    cipher.update(content),
    cipher.update(Buffer.alloc(padLength, padLength)),
    cipher.final(),
  ])
  return { id, salt, hmac: hmacOf(keys, ciphertext), ciphertext }
}
