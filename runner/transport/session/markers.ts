import { markerByte } from './frame.js'

/**
 * A control message in a session's output. Its kind is one of:
 * - `b`: script `sequence` has begun. `value` is its pid.
 * - `e`: script `sequence` has ended. `value` is its exit code.
 * - `u`: the shell cannot use locking. `value` encodes the reason.
 * - `l`: the shell is waiting for another run's lock. `sequence` is that run's start time in ms, and `value` is its pid on
 *   this machine, or 0.
 */
export interface Marker {
  readonly sequence: number
  readonly kind: 'b' | 'e' | 'u' | 'l'
  readonly value: number
}

/** Receives the data and the markers of a demultiplexed stream. */
export interface MarkerSink {
  data(bytes: Buffer): void
  marker(marker: Marker): void
}

const markerRule = /^(\d{1,15}):([beul]):(\d{1,10})\n/
const maxTailLength = 32

/** Returns a function that splits a stream into data and markers. Markers may span chunks. Buffers less than 70 bytes. */
export function markerReader(nonce: string, sink: MarkerSink): (chunk: Buffer) => void {
  const text = `${markerByte}${nonce}:`
  // Avoid Node's buffer pool: a pooled buffer would retain 8 KiB for the lifetime of the connection.
  const start = Buffer.alloc(text.length, text)
  let carry: Buffer | undefined
  return (chunk) => {
    const bytes = carry ? Buffer.concat([carry, chunk]) : chunk
    carry = undefined
    for (let from = 0; from < bytes.length;) {
      const found = bytes.indexOf(start, from)
      const at = found < 0 ? bytes.length - partialStart(bytes.subarray(from), start) : found
      if (at > from) sink.data(bytes.subarray(from, at))
      if (at === bytes.length) return
      from = at + start.length
      const tail = bytes.toString('latin1', from, from + maxTailLength)
      const match = markerRule.exec(tail)
      if (match) {
        sink.marker({ sequence: Number(match[1]), kind: match[2] as Marker['kind'], value: Number(match[3]) })
        from += match[0].length
      } else if (tail.length < maxTailLength && !tail.includes('\n')) {
        carry = Buffer.from(bytes.subarray(at))
        return
      } else sink.data(bytes.subarray(at, from))
    }
  }
}

/** Returns the number of trailing bytes that could be the start of a marker. */
function partialStart(bytes: Buffer, start: Buffer): number {
  let at = bytes.indexOf(start[0]!, Math.max(0, bytes.length - start.length + 1))
  while (at >= 0) {
    if (bytes.compare(start, 0, bytes.length - at, at) === 0) return bytes.length - at
    at = bytes.indexOf(start[0]!, at + 1)
  }
  return 0
}
