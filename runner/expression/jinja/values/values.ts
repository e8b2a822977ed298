import { types } from 'node:util'
import { keysOf } from '../../../syntax/key-order.js'
import { Float, LargeInteger } from '../../float.js'

/**
 * The representation of Python values in Jinja. Strings, booleans, null, lists and mappings are native JavaScript values.
 * A whole number is a `number`, or a `Float` if Python would print it as `2.0`.
 */
export { Float }

/** A missing variable or member. `default` and `is defined` can test for it; any other use is an error. */
export class Undefined {
  constructor(
    /** The missing name, as shown in error messages. */
    readonly name: string,
    /** Whether `name` is a variable rather than a member. */
    readonly isVariable = false,
    /** The original error, if the variable exists but its template uses an undefined value. */
    readonly cause?: Error,
  ) {}
}

/** The value of `x if false`. It prints as '', is falsy and iterates as empty. Any other use is an error. */
export class Missing extends Undefined {
  constructor() {
    super('the missing else branch')
  }
}

/** An object that has members but is not plain data, such as `loop`, `namespace()` or an imported template. */
export abstract class Members {
  /** Returns `undefined` if there is no such member. */
  abstract member(name: string): unknown
}

/** A date, a time or a duration. */
export abstract class Temporal extends Members {
  /** The name of the type in Python. */
  abstract readonly type: string
  /** Values of the same scale can be compared, by their microseconds. */
  abstract readonly scale: string
  abstract readonly micros: bigint
  /** Set if the value also works as text. Existing playbooks slice and compare `now()` that way. */
  readonly text: string | undefined
  /** @throws ValueError for a duration */
  abstract isoformat(separator?: string): string
}

/** Returns the text of a value that also works as text, and any other value as it is. */
export const asText = (value: unknown): unknown => (value instanceof Temporal && value.text) || value

export class Namespace extends Members {
  constructor(readonly members: Map<string, unknown>) {
    super()
  }

  member(name: string): unknown {
    return this.members.get(name)
  }
}

/** A macro, a method, or a function such as `range`. */
export type Callable = (positional: readonly unknown[], named: Readonly<Record<string, unknown>>) => unknown

/** An undefined value was used. */
export class UndefinedError extends Error {
  /** The result of a template, if only members of it are undefined. */
  partial: { readonly tree: unknown; readonly value: unknown } | undefined

  constructor(readonly undefinedValue: Undefined) {
    super(
      undefinedValue.isVariable
        ? `nothing defines the variable ${undefinedValue.name}`
        : `${undefinedValue.name} is undefined`,
    )
  }
}

/** An operation received invalid operands. */
export class ValueError extends Error {
  /** The offset in the template of the filter, test or call that failed. */
  at: number | undefined

  constructor(
    message: string,
    readonly hint?: string | undefined,
  ) {
    super(message)
  }
}

export function fail(message: string): never {
  throw new ValueError(message)
}

/** @throws UndefinedError if the value is an `Undefined` */
export function defined<T>(value: T): T {
  if (value instanceof Undefined) throw new UndefinedError(value)
  return value
}

export const float = (value: number): number | Float => (Number.isInteger(value) ? new Float(value) : value)

/** Returns the numeric value of a number or a boolean (true is 1), and undefined for other types. */
export function numberOf(value: unknown): number | undefined {
  if (typeof value === 'number') return value
  if (typeof value === 'boolean') return Number(value)
  return value instanceof Float ? value.value : undefined
}

/** @throws ValueError if the value is not a number */
export function toNumber(value: unknown): number {
  return numberOf(defined(value)) ?? fail(`expected a number, not ${typeName(value)} ${brief(value)}`)
}

export type Mapping = Readonly<Record<string, unknown>>

export function isMapping(value: unknown): value is Mapping {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  if (types.isProxy(value)) return true
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}

/** @throws ValueError if the value is not a mapping */
export function toMapping(value: unknown): Mapping {
  return isMapping(defined(value))
    ? (value as Mapping)
    : fail(`expected a mapping, not ${typeName(value)} ${brief(value)}`)
}

/** Returns the items that a `for` loop iterates over: list items, mapping keys or characters. @throws ValueError */
export function toList(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value
  if (value instanceof Missing) return []
  defined(value)
  if (typeof value === 'string') return [...value]
  if (isMapping(value)) return keysOf(value)
  return fail(`expected a list, not ${typeName(value)} ${brief(value)}`)
}

/** Returns the Python type name, as `type_debug` prints it. */
export function typeName(value: unknown): string {
  if (value === null) return 'NoneType'
  if (typeof value === 'string') return 'str'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float'
  if (value instanceof Float) return value instanceof LargeInteger ? 'int' : 'float'
  if (Array.isArray(value)) return 'list'
  if (value instanceof Temporal) return value.type
  if (value instanceof Undefined) return 'AnsibleUndefined'
  return typeof value === 'function' ? 'function' : 'dict'
}

/** Formats a short scalar for an error message. Long strings, lists and mappings are omitted. */
function brief(value: unknown): string {
  if (typeof value === 'string') return value.length <= 40 ? JSON.stringify(value) : ''
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''
}

/** Python's truthiness: empty and zero values are false. */
export function truth(value: unknown): boolean {
  if (typeof value === 'boolean') return value
  if (value instanceof Missing) return false
  defined(value)
  if (Array.isArray(value)) return value.length > 0
  if (value instanceof Float) return value.value !== 0
  if (value instanceof Temporal) return value.type !== 'timedelta' || value.micros !== 0n
  if (isMapping(value)) return Object.keys(value).length > 0
  return Boolean(value)
}
