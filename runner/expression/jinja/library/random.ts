import { createHash } from 'node:crypto'

/**
 * CPython's `random.Random` (MT19937). `random(seed=inventory_hostname)` must return the same value as in Ansible, or a
 * cron job scheduled with it would move on the first run of tsplay.
 */
export class PythonRandom {
  private readonly state = new Uint32Array(624)
  private index = 624

  constructor(seed: string | number) {
    this.initialize(wordsOf(seed))
  }

  /** Returns a non-negative integer below `limit`. */
  below(limit: number): number {
    const bits = 32 - Math.clz32(limit)
    for (;;) {
      const value = this.next() >>> (32 - bits)
      if (value < limit) return value
    }
  }

  private initialize(key: readonly number[]): void {
    const { state } = this
    state[0] = 19650218
    for (let i = 1; i < 624; i++) state[i] = Math.imul(1812433253, state[i - 1]! ^ (state[i - 1]! >>> 30)) + i
    let i = 1
    const advance = (): void => {
      if (++i < 624) return
      state[0] = state[623]!
      i = 1
    }
    for (let count = Math.max(624, key.length), j = 0; count > 0; count--, j = (j + 1) % key.length) {
      const before = state[i - 1]! ^ (state[i - 1]! >>> 30)
      state[i] = (state[i]! ^ Math.imul(before, 1664525)) + key[j]! + j
      advance()
    }
    for (let count = 623; count > 0; count--) {
      const before = state[i - 1]! ^ (state[i - 1]! >>> 30)
      state[i] = (state[i]! ^ Math.imul(before, 1566083941)) - i
      advance()
    }
    state[0] = 0x80000000
  }

  private next(): number {
    if (this.index === 624) this.refill()
    let value = this.state[this.index++]!
    value ^= value >>> 11
    value ^= (value << 7) & 0x9d2c5680
    value ^= (value << 15) & 0xefc60000
    return (value ^ (value >>> 18)) >>> 0
  }

  private refill(): void {
    const { state } = this
    for (let i = 0; i < 624; i++) {
      const mixed = (state[i]! & 0x80000000) | (state[(i + 1) % 624]! & 0x7fffffff)
      state[i] = state[(i + 397) % 624]! ^ (mixed >>> 1) ^ (mixed & 1 ? 0x9908b0df : 0)
    }
    this.index = 0
  }
}

/** Converts the seed to 32-bit words, least significant first. A string seed is first concatenated with its SHA-512. */
function wordsOf(seed: string | number): number[] {
  const text = Buffer.from(String(seed))
  let value =
    typeof seed === 'number'
      ? BigInt(Math.abs(Math.trunc(seed)))
      : BigInt(`0x${Buffer.concat([text, createHash('sha512').update(text).digest()]).toString('hex')}`)
  const words: number[] = []
  for (; value > 0n; value >>= 32n) words.push(Number(value & 0xffffffffn))
  return words.length > 0 ? words : [0]
}
