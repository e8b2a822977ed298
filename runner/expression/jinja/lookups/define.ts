import type { Keyring } from '../../../secrets/vault/keyring.js'
import { booleanOf } from '../../booleans.js'
import type { Scope } from '../../compiled.js'
import { checkOptions } from '../library/define.js'
import type { Context } from '../run/frame.js'
import { toText } from '../values/text.js'
import { type Mapping, truth } from '../values/values.js'

/** Where a lookup runs. */
export interface LookupContext {
  readonly scope: Scope
  readonly context: Context
  /** Directories that relative paths start from: the role's, that of the file, the playbook's. */
  readonly folders: readonly string[]
  /** In a `with_…` loop: the subdirectories to search, in order. */
  readonly subfolders?: readonly string[]
  readonly keyring: Keyring
  /** The same context with more variables. */
  withVariables(values: Mapping): Context
}

export interface LookupDefinition {
  readonly options: readonly string[]
  run(terms: readonly unknown[], options: Mapping, at: LookupContext): readonly unknown[]
}

export type Lookups = Readonly<Record<string, LookupDefinition>>

/** @param options the names of all options, separated by blanks; any other is refused */
export const lookup = (options: string, run: LookupDefinition['run']): LookupDefinition => ({
  options: options.split(' ').filter(Boolean),
  run,
})

/** A lookup whose terms may end in options: `'user section=db'`. These override the named options. */
export function lookupWithWords(
  options: string,
  run: (term: string, options: Mapping, at: LookupContext) => readonly unknown[],
): LookupDefinition {
  return lookup(options, (terms, named, at) =>
    terms.flatMap((term) => {
      const [first = '', ...words] = toText(term)
        .trim()
        .split(/\s+(?=\w+=)/)
      const own = Object.fromEntries(
        words
          .map((word) => word.split(/=(.*)/s))
          .map(([key, value = '']) => [key, value.replace(/^(["'])(.*)\1$/s, '$2')]),
      )
      checkOptions('this lookup', own, options.split(' '))
      return run(first, { ...named, ...own }, at)
    }),
  )
}

/** A boolean option, which may be written as text: `skip=no`. */
export const flag = (value: unknown): boolean => value !== undefined && (booleanOf(value) ?? truth(value))
