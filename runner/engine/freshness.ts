/** The maximum age of a prefetched result, in milliseconds. Older results are discarded, whatever delayed the run. */
export const maxPrefetchAgeMs = 10_000
