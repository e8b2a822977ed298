import type { Keyring } from '../../../secrets/vault/keyring.js'
import { booleanOf } from '../../booleans.js'
import type { Scope } from '../../compiled.js'
import { checkOptions } from '../library/define.js'
import type { Context } from '../run/frame.js'
import { toText } from '../values/text.js'
import { type Mapping, truth } from '../values/values.js'

/** The environment in which a lookup runs. */
export interface LookupContext {
  /** Whether `subelements` leaves the list in its parent. */
  readonly keepsSubelements?: boolean
  readonly scope: Scope
  readonly context: Context
  /** The base directories for relative paths: those of the role, the current file and the playbook. */
  readonly folders: readonly string[]
  /** The subdirectories to search, in order. Set only in a `with_…` loop. */
  readonly subfolders?: readonly string[]
  readonly keyring: Keyring
  /** Returns a context with additional variables. */
  withVariables(values: Mapping): Context
}

export interface LookupDefinition {
  readonly options: readonly string[]
  run(terms: readonly unknown[], options: Mapping, at: LookupContext): readonly unknown[]
}

export type Lookups = Readonly<Record<string, LookupDefinition>>

/** @param options the space-separated option names; any other option is an error */
export const lookup = (options: string, run: LookupDefinition['run']): LookupDefinition => ({
  options: options.split(' ').filter(Boolean),
  run,
})

/** Defines a lookup whose terms may have inline options, as in `'user section=db'`. They override keyword options. */
export function lookupWithInlineOptions(
  options: string,
  run: (term: string, options: Mapping, at: LookupContext) => readonly unknown[],
): LookupDefinition {
  return lookup(options, (terms, named, context) =>
    terms.flatMap((term) => {
      const [first = '', ...words] = toText(term)
        .trim()
        .split(/\s+(?=\w+=)/)
      const inlineOptions = Object.fromEntries(
        words
          .map((word) => word.split(/=(.*)/s))
          .map(([key, value = '']) => [key, value.replace(/^(["'])(.*)\1$/s, '$2')]),
      )
      checkOptions('this lookup', inlineOptions, options.split(' '))
      return run(first, { ...named, ...inlineOptions }, context)
    }),
  )
}

/** Parses a boolean option, which may be a string, as in `skip=no`. */
export const flag = (value: unknown): boolean => value !== undefined && (booleanOf(value) ?? truth(value))
