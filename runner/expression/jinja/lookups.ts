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

/** With `plugins`, a name that tsplay lacks starts Python. */
export const hasLookup = (name: string, plugins?: JinjaPlugins): boolean =>
  lookups.has(name) || (plugins?.has('lookup', name) ?? false)

/** The lookup of this name; nothing where tsplay has none. */
export function lookupOf(name: string, context: LookupContext): Lookup | undefined {
  const found = lookups.get(name)
  return found && { options: found.options, run: (terms, options) => found.run(terms, options, context) }
}
