type Fields = Readonly<Record<string, unknown>>

/** Both distributions put this name into the certificate of each API server. */
export const serverName = 'kubernetes'

/**
 * Returns a cluster's entry with its address, and whether that is the user's own.
 * @param wanted `kubeconfig_server`
 * @param hadOwn whether an earlier run has written such an address into the entry
 */
export function withAddress(
  entry: Fields,
  endpoint: string,
  wanted: string | null | undefined,
  hadOwn: boolean,
): { cluster: Fields; isOwn: boolean } {
  const own = wanted ?? (hadOwn ? entry.server : 'default')
  if (own !== 'default')
    return {
      cluster: { ...entry, server: own, 'tls-server-name': entry['tls-server-name'] ?? serverName },
      isOwn: true,
    }
  const { 'tls-server-name': name, ...rest } = entry
  return { cluster: { ...(hadOwn && name === serverName ? rest : entry), server: endpoint }, isOwn: false }
}
