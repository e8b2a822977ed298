import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'

/** A key in kube-apiserver's encryption configuration. The secret is 32 bytes in base64. */
export interface Key {
  name: string
  secret: string
}

/** A provider in the encryption configuration. `identity` stores data unencrypted. */
export interface Provider {
  aescbc?: { keys: Key[] }
  secretbox?: { keys: Key[] }
  identity?: Record<string, never>
}

let providers: readonly Provider[] = [{ identity: {} }]

/** Sets the active providers. They are global, because each process runs one server. */
export function useProviders(list: readonly Provider[]): void {
  providers = list
}

const ciphers = {
  aescbc: { name: 'aes-256-cbc', ivBytes: 16, tagBytes: 0 },
  // Real secretbox uses XSalsa20, which Node.js lacks.
  secretbox: { name: 'chacha20-poly1305', ivBytes: 12, tagBytes: 16 },
} as const
type Kind = keyof typeof ciphers

const keysOf = (list: readonly Provider[]): { kind: Kind; key: Key }[] =>
  list.flatMap((provider) =>
    (['aescbc', 'secretbox'] as const).flatMap((kind) =>
      (provider[kind]?.keys ?? []).map((key) => ({ kind, key })),
    ),
  )

const secretOf = (key: Key): Buffer => Buffer.from(key.secret, 'base64')

/** Returns the stored form of a Secret: a string that starts with `k8s:enc:`, or the object itself if encryption is off. */
export function sealSecret(object: unknown, list: readonly Provider[] = providers): unknown {
  const [first] = keysOf(list.slice(0, 1))
  if (first === undefined) return object
  const { name, ivBytes, tagBytes } = ciphers[first.kind]
  const iv = randomBytes(ivBytes)
  // The cast selects the overload with an auth tag. AES-CBC ignores authTagLength.
  const cipher = createCipheriv(name as 'chacha20-poly1305', secretOf(first.key), iv, {
    authTagLength: 16,
  })
  const data = Buffer.concat([cipher.update(JSON.stringify(object), 'utf8'), cipher.final()])
  const tag = tagBytes === 0 ? Buffer.alloc(0) : cipher.getAuthTag()
  return `k8s:enc:${first.kind}:v1:${first.key.name}:${Buffer.concat([iv, tag, data]).toString('base64')}`
}

function unknownKeyMessage(list: readonly Provider[], kind: string | undefined): string {
  const label = { aescbc: 'AES', secretbox: 'Secretbox' }[kind ?? ''] ?? ''
  return keysOf(list).some((each) => each.kind === kind)
    ? `no matching key was found for the provided ${label} transformer`
    : 'identity transformer tried to read encrypted data'
}

/** Reverses `sealSecret`. @throws Error with kube-apiserver's message if the key is wrong or missing */
export function openSecret(value: unknown, list: readonly Provider[] = providers): unknown {
  if (typeof value !== 'string') return value
  const [, kind, name = '', text = ''] = /^k8s:enc:(\w+):v1:(.*):([^:]*)$/.exec(value) ?? []
  const matchingKey = keysOf(list).find((each) => each.kind === kind && each.key.name === name)
  if (matchingKey === undefined) throw new Error(unknownKeyMessage(list, kind))
  const { name: cipherName, ivBytes, tagBytes } = ciphers[matchingKey.kind]
  const bytes = Buffer.from(text, 'base64')
  const iv = bytes.subarray(0, ivBytes)
  const decipher = createDecipheriv(cipherName as 'chacha20-poly1305', secretOf(matchingKey.key), iv, {
    authTagLength: 16,
  })
  if (tagBytes > 0) decipher.setAuthTag(bytes.subarray(ivBytes, ivBytes + tagBytes))
  try {
    const data = Buffer.concat([decipher.update(bytes.subarray(ivBytes + tagBytes)), decipher.final()])
    return JSON.parse(data.toString('utf8'))
  } catch {
    throw new Error(
      matchingKey.kind === 'aescbc'
        ? 'invalid padding on input'
        : 'output array was not large enough for encryption',
    )
  }
}
