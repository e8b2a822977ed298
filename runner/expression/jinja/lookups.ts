import type { JinjaPlugins } from '../plugins.js'
import type { LookupContext } from './lookups/define.js'
import { effectLookups } from './lookups/effects.js'
import { fileLookups } from './lookups/files.js'
import { listLookups } from './lookups/lists.js'
import { variableLookups } from './lookups/variables.js'
import type { Lookup } from './run/frame.js'

/** All lookups, for `lookup()`, `query()` and `with_…`. */
const lookups = new Map(
  Object.entries({ ...listLookups, ...variableLookups, ...fileLookups, ...effectLookups }),
)

/** Whether a lookup exists. If `plugins` is given, checking a name that is not built in starts Python. */
export const hasLookup = (name: string, plugins?: JinjaPlugins): boolean =>
  lookups.has(name) || (plugins?.has('lookup', name) ?? false)

/** Returns the built-in lookup with this name, or undefined if there is none. */
export function lookupOf(name: string, context: LookupContext): Lookup | undefined {
  const found = lookups.get(name)
  return found && { options: found.options, run: (terms, options) => found.run(terms, options, context) }
}
