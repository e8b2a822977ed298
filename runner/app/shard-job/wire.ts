import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { deflateSync, inflateSync } from 'node:zlib'
import type { RunEvent } from '../../events.js'

// Events reach the controller through the pod log. They contain task results, and log collectors retain logs, so they are
// encrypted with a key that is deleted with the Secret.

/** A batch of a pod's events. Packets are numbered from 0, so a reader can skip duplicates and detect gaps. */
export interface Packet {
  readonly number: number
  readonly events: readonly RunEvent[]
}

const prefix = 'tsplay-events '
const [nonceBytes, tagBytes] = [12, 16]

export const createKey = (): string => randomBytes(32).toString('base64')

export function sealPacket(packet: Packet, key: string): string {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'base64'), nonce)
  const data = Buffer.concat([cipher.update(deflateSync(JSON.stringify(packet))), cipher.final()])
  return prefix + Buffer.concat([nonce, cipher.getAuthTag(), data]).toString('base64')
}

export const isPacket = (line: string): boolean => line.startsWith(prefix)

/** Decrypts a packet. Returns undefined if the line is truncated or corrupt. */
export function openPacket(line: string, key: string): Packet | undefined {
  const bytes = Buffer.from(line.slice(prefix.length), 'base64')
  try {
    const cipher = createDecipheriv(
      'aes-256-gcm',
      Buffer.from(key, 'base64'),
      bytes.subarray(0, nonceBytes),
      {
        authTagLength: tagBytes,
      },
    )
    cipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes))
    const data = Buffer.concat([cipher.update(bytes.subarray(nonceBytes + tagBytes)), cipher.final()])
    return JSON.parse(inflateSync(data).toString()) as Packet
  } catch {
    return undefined
  }
}
