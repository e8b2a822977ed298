import type { Plugin } from 'vitest/config'

/** Limits Vitest's `fsModuleCache` to the workers. Vitest 4.1 fails when it reads a global setup from that cache. */
export const cacheOnlyWorkers: Plugin = {
  name: 'cache-only-workers',
  configureVitest({ experimental_defineCacheKeyGenerator: defineKey }) {
    defineKey(({ environment }) => (environment.name === 'ssr' ? undefined : false))
  },
}
