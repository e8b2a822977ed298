import type { Impurity, Scope } from './compiled.js'
import { markVolatile } from './variable-cache.js'

/** The kinds of function that this file classifies. Filters and tests declare their purity in their own definitions. */
export type CallKind = 'lookup' | 'global' | 'helper'

const names = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

/** Functions that depend only on arguments, variables and the environment. Only these may be evaluated before a task runs. */
const pure: Readonly<Record<CallKind, ReadonlySet<string>>> = {
  lookup: names(`
    cartesian dict env flattened indexed_items inventory_hostnames items list merge_variables nested sequence subelements
    together varnames vars`),
  global: names('dict joiner namespace range undef'),
  helper: names(`
    b64decode b64encode basename certificates cidrContains cidrCount cidrHost cidrSubnet cidrsOverlap combine dirname env
    fromJson fromYaml ipVersion isCidr quote range regexEscape sha256
    toBool toJson toYaml tsplayCommand tsplayOption unique versionCompare`),
}

/** Functions that have no side effects but read files, the clock or random numbers. */
const volatile: Readonly<Record<CallKind, ReadonlySet<string>>> = {
  lookup: names('file fileglob first_found ini random_choice random_string template unvault'),
  global: names('now'),
  helper: names('readFile'),
}

/** Call this before running a function. Unlisted functions are assumed to have effects. @throws if the scope forbids the call */
export function beforeCall(scope: Scope, kind: CallKind, name: string): void {
  if (!pure[kind].has(name)) beforeImpure(scope, volatile[kind].has(name) ? 'volatile' : 'effect')
}

/** @throws if the scope forbids this kind of impure call */
export function beforeImpure(scope: Scope, impurity: Impurity): void {
  markVolatile()
  scope.effects?.before(impurity)
}
