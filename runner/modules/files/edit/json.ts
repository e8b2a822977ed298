import { dumpJson } from '../../../expression/jinja/library/json.js'
import { Secret } from '../../../secrets/secret.js'

/** Serializes an object as the content of a JSON file. Returns a Secret if the object contains one. */
export function jsonText(value: object, isAnsible = false): string | Secret {
  let secret = false
  const revealSecrets = (part: unknown): unknown => {
    if (part instanceof Secret) {
      secret = true
      return part.reveal()
    }
    if (Array.isArray(part)) return part.map(revealSecrets)
    if (typeof part !== 'object' || part === null) return part
    return Object.fromEntries(Object.entries(part).map(([key, inner]) => [key, revealSecrets(inner)]))
  }
  const data = revealSecrets(value)
  const text = isAnsible ? dumpJson(data) : `${JSON.stringify(data, null, 2)}\n`
  return secret ? new Secret(text) : text
}
