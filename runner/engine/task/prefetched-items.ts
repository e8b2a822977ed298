import type { Effects } from '../../expression/compiled.js'
import { maxPrefetchAgeMs } from '../freshness.js'
import type { Attempt, ItemOutcome } from './task-run.js'

/** The maximum number of items prefetched at once. It bounds memory use and the session's queue. */
export const maxWindow = 128

/** Stores the prefetched items of a loop and tracks whether their probes are still valid. */
export class PrefetchedItems {
  /** The number of items to prefetch at once. It drops to 1 when a change makes probes stale, then doubles each time. */
  window = maxWindow
  #attempts = new Map<number, Promise<Attempt>>()
  #written = new Set<string>()
  #effectCount = 0
  #expires = 0

  constructor(private readonly effects: Effects) {}

  set(from: number, attempts: readonly Promise<Attempt>[]): void {
    this.#attempts = new Map(attempts.map((attempt, offset) => [from + offset, attempt]))
    this.#written = new Set()
    this.#effectCount = this.effects.count
    this.#expires = performance.now() + maxPrefetchAgeMs
    this.window = Math.min(maxWindow, this.window * 2)
  }

  has(index: number): boolean {
    return this.#attempts.has(index)
  }

  /** Returns an item's attempt, or undefined if it is stale or failed and must be redone. */
  async take(index: number): Promise<Attempt | undefined> {
    const attempt = await this.#attempts.get(index)
    if (attempt && this.#isValid(attempt)) return attempt.failed ? undefined : attempt
    this.#discard()
    return undefined
  }

  finished({ waits }: Attempt, { applied, wrote }: ItemOutcome): void {
    if (waits || (applied && !wrote)) this.#discard()
    for (const name of wrote ?? []) this.#written.add(name)
  }

  #isValid({ filesRead }: Attempt): boolean {
    if (this.effects.count !== this.#effectCount) return false
    if (this.#written.size === 0) return true
    return (
      performance.now() < this.#expires && (filesRead?.every((name) => !this.#written.has(name)) ?? false)
    )
  }

  #discard(): void {
    this.#attempts.clear()
    this.window = 1
  }
}
