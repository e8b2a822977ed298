import type { Secret } from '../secrets/secret.js'

/** A value contained NUL, which cannot occur in an argument, variable or file name on a POSIX host. */
export class QuoteError extends Error {}

/**
 * Quotes a value as one POSIX sh word: wraps it in single quotes and writes `'` as `'\''`. All shell quoting goes through
 * here. Bytes are preserved regardless of the host's locale.
 * @throws QuoteError on NUL
 */
export function quote(value: string | Buffer | Secret): Buffer {
  return Buffer.from(quoteLatin1(value), 'latin1')
}

/** Printable ASCII without `'`, as most values are. */
const plainText = /^[ -&(-~]*$/

/** Like `quote`, but returns a latin1 string (one character per byte), which is faster to concatenate than buffers. */
export function quoteLatin1(value: string | Buffer | Secret): string {
  if (typeof value === 'string' && plainText.test(value)) return `'${value}'`
  const text = latin1(value)
  if (text.includes('\0')) throw new QuoteError('a value with a NUL byte cannot reach a shell')
  return `'${text.replaceAll("'", "'\\''")}'`
}

/** Returns a string with one character per byte. Text is encoded as UTF-8 first. */
export function latin1(value: string | Buffer | Secret): string {
  if (typeof value !== 'string')
    return Buffer.isBuffer(value) ? value.toString('latin1') : latin1(value.reveal())
  return /^[\0-\x7f]*$/.test(value) ? value : Buffer.from(value, 'utf8').toString('latin1')
}
