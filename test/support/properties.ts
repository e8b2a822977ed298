import * as fc from 'fast-check'

/** test/properties.ts overrides these defaults. */
const { TSPLAY_PROPERTY_SEED: seed = '1', TSPLAY_PROPERTY_TIMES: times = '1' } = process.env

/** Scales the number of runs of a property. Use it when the default of 100 does not fit. */
export const runs = (baseCount: number): number => Math.ceil(baseCount * Number(times))

// A fixed seed makes failures reproducible.
fc.configureGlobal({ seed: Number(seed), numRuns: runs(100) })
