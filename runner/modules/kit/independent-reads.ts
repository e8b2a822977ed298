import type { ProbeHost } from './module.js'

/** Returns a host whose scripts neither wait for other scripts nor delay them. Use it for slow scripts that only read. */
export const independentReads = (host: ProbeHost): ProbeHost => ({
  ...host,
  run: (script) => host.run({ ...script, independent: true }),
  query: (query) => host.query({ ...query, independent: true }),
})
