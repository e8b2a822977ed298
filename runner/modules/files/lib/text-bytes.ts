/**
 * Files may contain invalid UTF-8, such as an old Latin-1 comment. Like Python's `surrogateescape`, decoding maps each invalid
 * byte to a lone surrogate, which valid UTF-8 never produces, and encoding restores the original byte.
 */
const firstEscape = 0xdc00

export function decodeText(bytes: Buffer): string {
  const text = bytes.toString('utf8')
  if (!text.includes('\ufffd') || Buffer.from(text, 'utf8').equals(bytes)) return text
  let decoded = ''
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at)
    decoded +=
      length === 0 ? String.fromCharCode(firstEscape + bytes[at]!) : bytes.toString('utf8', at, at + length)
    at += Math.max(1, length)
  }
  return decoded
}

/** Encodes text as UTF-8, restoring the bytes that `decodeText` escaped. */
export function encodeText(text: string): Buffer {
  // With the `u` flag, only lone surrogates match.
  if (!/[\udc80-\udcff]/u.test(text)) return Buffer.from(text, 'utf8')
  const pieces = text.split(/((?<![\ud800-\udbff])[\udc80-\udcff])/)
  return Buffer.concat(
    pieces.map((piece, at) =>
      at % 2 === 0 ? Buffer.from(piece, 'utf8') : Buffer.from([piece.charCodeAt(0) - firstEscape]),
    ),
  )
}

/** Returns the length of the UTF-8 sequence at `at`, or 0 if it is invalid. */
function sequenceLength(bytes: Buffer, at: number): number {
  const first = bytes[at]!
  if (first < 0x80) return 1
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2
  const sequence = bytes.subarray(at, at + length)
  return Buffer.from(sequence.toString('utf8'), 'utf8').equals(sequence) && first >= 0xc2 ? length : 0
}
