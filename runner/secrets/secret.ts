import { inspect } from 'node:util'

/** A value that must not be shown. Only `reveal` returns it; string conversion, JSON and `inspect` produce `***`. */
export class Secret {
  readonly #value: string

  constructor(value: string) {
    this.#value = value
  }

  reveal(): string {
    return this.#value
  }

  toString(): string {
    return '***'
  }

  toJSON(): string {
    return '***'
  }

  [inspect.custom](): string {
    return '***'
  }
}
