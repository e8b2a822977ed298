import { hash } from 'node:crypto'
import type { KubeObject } from './manifest.js'

/** Kubernetes avoids these characters in hashes, so that they cannot form words. */
const substitutes: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' }

/** Appends a hash of the data to the name of a ConfigMap or Secret. Produces the same names as kubernetes.core. */
export function withHashedName(object: KubeObject): KubeObject {
  const { kind, metadata, data = '', type = '' } = object
  if (kind !== 'ConfigMap' && kind !== 'Secret') return object
  const field = metadata.name === '' ? 'generateName' : 'name'
  const hashed = { data, kind, [field]: metadata[field], ...(kind === 'Secret' && { type }) }
  const text = `{${Object.entries(hashed).map(serializeMember)}}`.replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  const digest = hash('sha256', text).slice(0, 10)
  const suffix = digest.replace(/./g, (digit) => substitutes[digit] ?? digit)
  return { ...object, metadata: { ...metadata, [field]: `${metadata[field]}-${suffix}` } }
}

/** Serializes a JSON member with sorted keys. Builds the text directly, because JavaScript objects list integer keys first. */
function serializeMember([key, value]: [string, unknown]): string {
  if (typeof value !== 'object' || value === null) return `${JSON.stringify(key)}:${JSON.stringify(value)}`
  const sorted = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return `${JSON.stringify(key)}:{${sorted.map(serializeMember)}}`
}
