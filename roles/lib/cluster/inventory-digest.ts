import { sha256 } from 'tsplay/kit'

/** Names the inventory of a run by its paths, without revealing them. A cluster that is built again has a new CA, but the same digest. */
export const inventoryDigest = (sources: readonly string[]): string =>
  sha256(sources.toSorted().join('\n')).slice(0, 12)
