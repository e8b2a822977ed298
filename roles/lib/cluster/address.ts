/** Builds a server URL, with brackets around an IPv6 address. */
export const serverUrl = (address: string, port: number | string): string =>
  `https://${address.includes(':') ? `[${address}]` : address}:${port}`

/** Parses the host and port of a server URL. */
export function endpointOf(url: string | null): { host: string; port: number } | null {
  const [, host, port = '443'] = /^https?:\/\/\[?(.+?)\]?(?::(\d+))?\/?$/.exec(url ?? '') ?? []
  return host === undefined ? null : { host, port: Number(port) }
}
