import { pure } from 'tsplay'
import type { Problem } from 'tsplay/kit'
import type { EmptyToken, Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { emptyTokenProblem } from 'tsplay/roles/lib/ownership/k3s/empty-token.js'

/** Refuses the first empty file of a loop that has read tokens. agent-token is usually a link to token. */
export const k3sEmptyTokens = pure(
  (host: string, read?: { results?: readonly { item?: unknown; text?: string }[] }): Problem[] => {
    const empty = read?.results?.find(({ text }) => text?.trim() === '')
    return empty ? [emptyTokenProblem(host, String(empty.item))] : []
  },
)

/** Refuses those of the servers whose token file was empty in the survey. */
export const k3sServersWithoutToken = pure(
  (servers: Hosts, hostvars: HostVars<{ facts: { k3s?: { empty_token?: EmptyToken } } }>): Problem[] =>
    servers.flatMap((host) => {
      const empty = 'facts' in hostvars[host]! && hostvars[host]!.facts.k3s?.empty_token
      return empty ? emptyTokenProblem(host, empty.file) : []
    }),
)
