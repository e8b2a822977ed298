import type { Definition } from './define.js'
import { addressFilters } from './filters/addresses.js'
import { encodingFilters } from './filters/encoding.js'
import { listFilters } from './filters/lists.js'
import { mappingFilters } from './filters/mappings.js'
import { pathFilters } from './filters/paths.js'
import { regexFilters } from './filters/regex.js'
import { textFilters } from './filters/text.js'
import { timeFilters } from './filters/time.js'
import { valueFilters } from './filters/values.js'

/** All filters by name: Jinja's, ansible-core's, and the most common ones from collections. */
export const filters: ReadonlyMap<string, Definition> = new Map(
  [
    addressFilters,
    encodingFilters,
    listFilters,
    mappingFilters,
    pathFilters,
    regexFilters,
    textFilters,
    timeFilters,
    valueFilters,
  ].flatMap((part) => Object.entries(part)),
)
