import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { Secret } from '../../../secrets/secret.js'
import type { Controller } from '../../kit/module.js'
import { bool } from '../../kit/schema.js'
import { encodeText } from './text-bytes.js'

/** Content up to this many bytes travels inside the script that writes it; more, or binary, on a channel of its own. */
const inlineBytes = 256 * 1024

/** From this many bytes on, another program than `sha256sum` is worth its start (`fs_quick`). */
export const largeBytes = 4 * 1024 * 1024

/** What a file shall hold. */
export interface Content {
  readonly size: number
  /** Hex. */
  readonly sha256: string
  /** Kept for content that is small enough to travel in a script. */
  readonly bytes?: Buffer
  /** It must not be shown. */
  readonly secret: boolean
  stream(): Readable
}

/** Content that is at hand. */
export function contentOf(value: string | Buffer | Secret): Content {
  const bytes = Buffer.isBuffer(value) ? value : encodeText(value instanceof Secret ? value.reveal() : value)
  return {
    size: bytes.length,
    sha256: createHash('sha256').update(bytes).digest('hex'),
    bytes,
    secret: value instanceof Secret,
    stream: () => Readable.from([bytes]),
  }
}

/** A file of the controller. Its bytes are read now only if they are few. */
export async function contentOfFile(controller: Controller, path: string): Promise<Content> {
  const { size, sha256 } = await controller.digest(path)
  const bytes = size <= inlineBytes ? { bytes: await controller.readFile(path) } : {}
  return { size, sha256, ...bytes, secret: false, stream: () => controller.stream(path) }
}

/** Whether it can be a variable of a script. */
export function isInline(content: Content): content is Content & { bytes: Buffer } {
  return content.bytes !== undefined && content.size <= inlineBytes && !content.bytes.includes(0)
}

/** The text, for people: bytes that are no UTF-8 are shown as U+FFFD. Undefined for what holds NUL, and so is no text. */
export function textOf(bytes: Buffer): string | undefined {
  return bytes.includes(0) ? undefined : bytes.toString('utf8')
}

/** The argument of modules that send files of the controller. */
export const decryptArg = bool.default(true).describe('Decrypt files of the controller that are in a vault.')

/** The controller as `decrypt` says. */
export const decrypting = (controller: Controller, { decrypt }: { readonly decrypt: boolean }): Controller =>
  decrypt ? controller : { ...controller, ...controller.encrypted }
