import { createHash, hash as hashOnce, randomInt } from 'node:crypto'

/** The base64 alphabet of crypt(3), also used for salts. */
const digits = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

/** The number of rounds implied by a hash without `rounds=`. */
const implicitRounds = 5000

/** Digest bytes are encoded in triples. `first` has the indices of the first triple; `step` is the offset to the next. */
const kinds = {
  sha256: { mark: '5', size: 32, first: [0, 10, 20], step: 21, last: [31, 30] },
  sha512: { mark: '6', size: 64, first: [0, 21, 42], step: 22, last: [63] },
} as const

export type ShaCryptKind = keyof typeof kinds

export function randomSalt(length = 16): string {
  return Array.from({ length }, () => digits[randomInt(digits.length)]).join('')
}

/** Hashes a password with Ulrich Drepper's SHA-crypt (`$5$` and `$6$`), as used in /etc/shadow. */
export function shaCrypt(kind: ShaCryptKind, password: string, salt: string, rounds: number): string {
  const { mark, size } = kinds[kind]
  const key = Buffer.from(password)
  const saltBuffer = Buffer.from(salt)
  const hash = (...parts: readonly Uint8Array[]) => createHash(kind).update(Buffer.concat(parts)).digest()
  const repeatToLength = (source: Buffer, length: number) =>
    Buffer.concat(Array.from({ length: Math.ceil(length / size) }, () => source)).subarray(0, length)
  const second = hash(key, saltBuffer, key)
  const bits: Buffer[] = []
  for (let left = key.length; left > 0; left >>= 1) bits.push(left & 1 ? second : key)
  const first = hash(key, saltBuffer, repeatToLength(second, key.length), ...bits)
  const p = repeatToLength(hash(...Array.from(key, () => key)), key.length)
  const s = repeatToLength(
    hash(...Array.from({ length: 16 + first[0]! }, () => saltBuffer)),
    saltBuffer.length,
  )
  // The input of a round repeats every 42 rounds, except for the digest. Text spares each round a new buffer.
  const inputs = Array.from({ length: 42 }, (_, round) => {
    const middle = [...(round % 3 ? [s] : []), ...(round % 7 ? [p] : [])]
    return Buffer.concat(round % 2 ? [p, ...middle, first] : [first, ...middle, p])
  })
  let digest = first.toString('binary')
  for (let round = 0; round < rounds; round++) {
    const input = inputs[round % 42]!
    input.write(digest, round % 2 ? input.length - size : 0, 'binary')
    digest = hashOnce(kind, input, 'binary')
  }
  const roundsPrefix = rounds === implicitRounds ? '' : `rounds=${rounds}$`
  return `$${mark}$${roundsPrefix}${salt}$${encodeDigest(Buffer.from(digest, 'binary'), kind)}`
}

/** Encodes the digest bytes at the given indices in the crypt(3) alphabet. n bytes produce n + 1 characters. */
export function cryptText(digest: Buffer, byteOrder: readonly number[]): string {
  let value = byteOrder.reduce((all, at) => (all << 8) | digest[at]!, 0)
  let text = ''
  for (let i = 0; i <= byteOrder.length; i++, value >>= 6) text += digits[value & 63]
  return text
}

function encodeDigest(digest: Buffer, kind: ShaCryptKind): string {
  const { size, first, step, last } = kinds[kind]
  let text = ''
  const groups = Math.floor(size / 3)
  let group: readonly number[] = first
  for (let i = 0; i < groups; i++) {
    text += cryptText(digest, group)
    group = group.map((at) => (at + step) % (groups * 3))
  }
  return text + cryptText(digest, last)
}
