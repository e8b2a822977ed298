import { seededRandom } from '../lab/engine/faults/random.js'

export type Data = Record<string, unknown>

/** Makes reproducible random choices from a seed. */
export class Dice {
  private readonly next: () => number

  constructor(seed: number) {
    this.next = seededRandom(Math.imul(seed, 0x9e3779b1))
  }

  chance(probability: number): boolean {
    return this.next() < probability
  }

  pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.next() * choices.length)]!
  }

  /** Picks one of the factories at random, by weight, and calls it. */
  weighted<T>(makers: readonly (readonly [weight: number, make: () => T])[]): T {
    let remaining = this.next() * makers.reduce((sum, [weight]) => sum + weight, 0)
    for (const [weight, make] of makers) {
      remaining -= weight
      if (remaining < 0) return make()
    }
    throw new Error('no maker has a weight')
  }

  /** Generates between `min` and `max` values. */
  some<T>(min: number, max: number, make: () => T): T[] {
    return Array.from({ length: min + Math.floor(this.next() * (max - min + 1)) }, make)
  }

  /** Returns the result of `make` with the given probability, or else an empty object. Meant for use with spread. */
  maybe(probability: number, make: () => Data): Data {
    return this.chance(probability) ? make() : {}
  }
}
