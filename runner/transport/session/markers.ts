import { markerByte } from './frame.js'

/**
 * A place in a session's output: script `sequence` begins (`value` is its pid) or has ended (its exit code). Before the
 * first of those that change something, that the shell could not take the run's lock (`u`: `value` says why), or that it waits
 * for another run's (`l`: `sequence` is when that began, in ms, `value` its process on this machine, or 0).
 */
export interface Marker {
  readonly sequence: number
  readonly kind: 'b' | 'e' | 'u' | 'l'
  readonly value: number
}

/** What a demultiplexed stream consists of. */
export interface MarkerSink {
  data(bytes: Buffer): void
  marker(marker: Marker): void
}

const markerRule = /^(\d{1,15}):([beul]):(\d{1,10})\n/
const longestTail = 32

/** Feeds chunks of one stream of a session; finds markers however they are split; keeps less than 70 bytes. */
export function markerReader(nonce: string, sink: MarkerSink): (chunk: Buffer) => void {
  const text = `${markerByte}${nonce}:`
  // Memory of its own: in Node's pool, it would keep 8 KiB for as long as the connection is open.
  const start = Buffer.alloc(text.length, text)
  let carry: Buffer | undefined
  return (chunk) => {
    const bytes = carry ? Buffer.concat([carry, chunk]) : chunk
    carry = undefined
    for (let from = 0; from < bytes.length; ) {
      const found = bytes.indexOf(start, from)
      const at = found < 0 ? bytes.length - partialStart(bytes.subarray(from), start) : found
      if (at > from) sink.data(bytes.subarray(from, at))
      if (at === bytes.length) return
      from = at + start.length
      const tail = bytes.toString('latin1', from, from + longestTail)
      const match = markerRule.exec(tail)
      if (match) {
        sink.marker({ sequence: Number(match[1]), kind: match[2] as Marker['kind'], value: Number(match[3]) })
        from += match[0].length
      } else if (tail.length < longestTail && !tail.includes('\n')) {
        carry = Buffer.from(bytes.subarray(at))
        return
      } else sink.data(bytes.subarray(at, from))
    }
  }
}

/** How many of the last bytes may be the beginning of a marker. */
function partialStart(bytes: Buffer, start: Buffer): number {
  let at = bytes.indexOf(start[0]!, Math.max(0, bytes.length - start.length + 1))
  while (at >= 0) {
    if (bytes.compare(start, 0, bytes.length - at, at) === 0) return bytes.length - at
    at = bytes.indexOf(start[0]!, at + 1)
  }
  return 0
}
