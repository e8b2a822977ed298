import type { z } from 'zod'

export const noNul = (value: string) => !value.includes('\0')
export const nulMessage = 'the value contains a NUL byte, which cannot be sent to a host'

const containsNul = (value: unknown): boolean =>
  typeof value === 'string'
    ? value.includes('\0')
    : typeof value === 'object' &&
      value !== null &&
      Object.entries(value).some(([key, part]) => key.includes('\0') || containsNul(part))

/** Extends a schema to reject NUL in any nested string or key. */
export const withoutNul = <T extends z.ZodType>(type: T) => type.refine((v) => !containsNul(v), nulMessage)
