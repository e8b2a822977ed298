/** The URL of a server. An IPv6 address gets brackets. */
export const serverUrl = (address: string, port: number | string): string =>
  `https://${address.includes(':') ? `[${address}]` : address}:${port}`
