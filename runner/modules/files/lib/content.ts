import { hash } from 'node:crypto'
import { Readable } from 'node:stream'
import { Secret } from '../../../secrets/secret.js'
import type { Controller } from '../../kit/module.js'
import { bool } from '../../kit/schema.js'
import { encodeText } from './text-bytes.js'

/** Text up to this size is embedded in the script that writes it. Larger or binary content is uploaded separately. */
const inlineBytes = 256 * 1024

/** The size from which hashing with openssl (`fs_quick`) beats `sha256sum` despite its slower startup. */
export const largeBytes = 4 * 1024 * 1024

/** The desired content of a file. */
export interface Content {
  readonly size: number
  /** The SHA-256 in hex. */
  readonly sha256: string
  /** The content itself, if it is in memory. */
  readonly bytes?: Buffer
  /** Whether the content must be hidden from output. */
  readonly secret: boolean
  stream(): Readable
}

/** Wraps an in-memory value as content. */
export function contentOf(value: string | Buffer | Secret): Content {
  const bytes = Buffer.isBuffer(value) ? value : encodeText(value instanceof Secret ? value.reveal() : value)
  return {
    size: bytes.length,
    sha256: hash('sha256', bytes),
    bytes,
    secret: value instanceof Secret,
    stream: () => Readable.from([bytes]),
  }
}

/** Wraps a file on the controller as content. Only a small file is loaded into memory. */
export async function contentOfFile(controller: Controller, path: string): Promise<Content> {
  const { size, sha256 } = await controller.digest(path)
  const secret = controller.isSecret?.(path) ?? false
  const bytes = size <= inlineBytes ? { bytes: await controller.readFile(path) } : {}
  return { size, sha256, ...bytes, secret, stream: () => controller.stream(path) }
}

/** Returns whether the content can be passed as a script variable. */
export function isInline(content: Content): content is Content & { bytes: Buffer } {
  return content.bytes !== undefined && content.size <= inlineBytes && !content.bytes.includes(0)
}

/** Decodes bytes for display, replacing invalid UTF-8 with U+FFFD. Returns undefined for binary data (any NUL byte). */
export function textOf(bytes: Buffer): string | undefined {
  return bytes.includes(0) ? undefined : bytes.toString('utf8')
}

/** The `decrypt` argument of modules that send files from the controller. */
export const decryptArg = bool.default(true).describe('Decrypt files of the controller that are in a vault.')

/** Returns a controller that decrypts vault files only if `decrypt` is set. */
export const withDecryption = (
  controller: Controller,
  { decrypt }: { readonly decrypt: boolean },
): Controller => (decrypt ? controller : { ...controller, ...controller.encrypted, isSecret: () => false })
