import { booleanOf } from '../expression/booleans.js'

/** The type that a role's argument spec declares for a variable. It is used to convert strings. */
export interface ValueType {
  readonly type?: string | undefined
  /** The element type of a list. */
  readonly elements?: string | undefined
}

const conversions: Readonly<Record<string, (text: string, type: ValueType) => unknown>> = {
  bool: booleanOf,
  int: (text) => (/^[-+]?\d+$/.test(text) ? safeInteger(text) : undefined),
  float: (text) => (/^[-+]?\d+(?:\.\d+)?$/.test(text) ? Number(text) : undefined),
  list: (text, { elements }) =>
    text === '' ? [] : text.split(',').map((item) => typedValue(item.trim(), { type: elements })),
}

/** Returns undefined for an integer that is too large to represent exactly, so that it stays a string. */
function safeInteger(text: string): number | undefined {
  const value = Number(text)
  return Number.isSafeInteger(value) ? value : undefined
}

/** Whether strings are converted for this type. */
export function isConverted({ type }: ValueType): boolean {
  return Object.hasOwn(conversions, type ?? 'str')
}

/**
 * Converts a string to the declared type if possible, and returns any other value unchanged. Values from the command line,
 * prompts and INI inventories are untyped, so the role that uses them determines their type.
 */
export function typedValue(value: unknown, type: ValueType): unknown {
  if (typeof value !== 'string' || !isConverted(type)) return value
  return conversions[type.type!]!(value.trim(), type) ?? value
}
