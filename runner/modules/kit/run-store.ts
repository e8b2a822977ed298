/** State that modules share among the hosts of one run, such as downloaded files. */
export class RunStore {
  readonly #values = new Map<unknown, unknown>()
  readonly #cleanUps: (() => void)[] = []

  /** Returns the result of `create`, which is called only once per run. The function itself is the cache key. */
  get<T>(create: (store: RunStore) => T): T {
    return this.#values.getOrInsertComputed(create, () => create(this)) as T
  }

  onClose(cleanUp: () => void): void {
    this.#cleanUps.push(cleanUp)
  }

  close(): void {
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp()
    this.#values.clear()
  }
}
