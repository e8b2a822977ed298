import { z } from 'zod'
import { withoutNul } from './nul.js'

const ignored = withoutNul(z.unknown()).optional().describe('Accepted without effect.')

/**
 * Declares arguments that are accepted and ignored, so that Ansible tasks run unmodified. They configure details of Ansible's
 * implementation that do not apply here and do not affect the result.
 */
export function withoutEffect<const N extends string>(...names: readonly N[]): Record<N, typeof ignored> {
  return Object.fromEntries(names.map((name) => [name, ignored])) as Record<N, typeof ignored>
}

const words = { true: /^(true|yes|on|y|t|1)$/i, false: /^(false|no|off|n|f|0)$/i } as const

/** Declares a boolean argument that supports only one value. The other value is rejected with `reason`. */
export const always = (value: boolean, reason: string) =>
  withoutNul(z.unknown())
    .refine((v) => v === undefined || words[`${value}`].test(`${v as string}`), reason)
    .optional()
    .describe(ignored.description!)

/** Returns whether a description marks an ignored argument. */
export const isWithoutEffect = (description: string): boolean => description === ignored.description
