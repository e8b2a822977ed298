import { Secret } from '../../../secrets/secret.js'

/** Serializes an object as the content of a JSON file. Returns a Secret if the object contains one. */
export function jsonText(value: object): string | Secret {
  let secret = false
  const plain = (part: unknown): unknown => {
    if (part instanceof Secret) {
      secret = true
      return part.reveal()
    }
    if (Array.isArray(part)) return part.map(plain)
    if (typeof part !== 'object' || part === null) return part
    return Object.fromEntries(Object.entries(part).map(([key, inner]) => [key, plain(inner)]))
  }
  const text = `${JSON.stringify(plain(value), null, 2)}\n`
  return secret ? new Secret(text) : text
}
