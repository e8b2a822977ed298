import { Fatal } from '../core/log.js'
import { version } from '../core/version.js'
import { type Kv, type Snapshot, toSnapshot } from '../store/kv.js'

const format = 'tsplay-k3s-stand-in-snapshot'

interface Content {
  format: typeof format
  version: string
  snapshot: Snapshot
}

/** Serializes the state as a snapshot file. */
export function encodeSnapshot(kv: Kv): Buffer {
  return Buffer.from(JSON.stringify({ format, version, snapshot: toSnapshot(kv) } satisfies Content))
}

/** Parses a snapshot file. @throws Fatal if it is invalid */
export function decodeSnapshot(text: string): Snapshot {
  try {
    const content = JSON.parse(text) as Content
    if (content.format === format) return content.snapshot
  } catch {
    // Invalid JSON is reported below.
  }
  throw new Fatal(
    'starting kubernetes: failed to start cluster: start managed database: snapshot file integrity check failed',
  )
}
