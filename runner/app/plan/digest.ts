import { createHmac } from 'node:crypto'
import type { Redactor } from '../../secrets/redact.js'
import { maskSecrets } from '../../secrets/rule/in-data.js'
import { maskFile } from '../../secrets/rule/in-text.js'
import { Secret } from '../../secrets/secret.js'
import { parseYamlStream } from '../../syntax/yaml-stream.js'

/** Serializes the arguments of a module with their secrets. A file in memory counts by its text, which may hold times and paths. */
export const revealed = (value: unknown): string =>
  JSON.stringify([value], function (this: Readonly<Record<string, unknown>>, key, converted: unknown) {
    const original = this[key]
    if (original instanceof Secret) return original.reveal()
    if (Buffer.isBuffer(original)) return original.toString('latin1')
    if (original instanceof Map || original instanceof Set) return [...original]
    if (Buffer.isBuffer(this.bytes) && (key === 'sha256' || key === 'size')) return undefined
    return typeof original === 'bigint' ? `${original}` : converted
  })

/** Returns the documents of a YAML or JSON file, or undefined for other text. */
export function documentsOf(text: string): unknown[] | undefined {
  try {
    const values = parseYamlStream('', text, (scalar) => scalar)
      .map(({ value }) => value)
      .filter(Boolean)
    return values.every((value) => typeof value === 'object') ? values : undefined
  } catch {
    return undefined
  }
}

/** Masks the known secrets, and all that looks like one. */
export const masked = (value: unknown, redactor: Redactor): string =>
  revealed(
    typeof value === 'string' ? maskFile(redactor.text(value)) : maskSecrets('', redactor.clean(value)),
  )

/** Without a key, a digest would allow guessing a secret, so the text must be masked. */
export const digestOf = (text: string, key = ''): string =>
  createHmac('sha256', key).update(text).digest('hex').slice(0, 32)
