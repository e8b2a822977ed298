import { sha256 } from 'tsplay/kit'
import type { Text } from '../cluster/types.js'
import { parseToken } from '../ownership/k3s/token.js'

export interface Tokens {
  /** The token that the agent has. */
  readonly present: Text
  /** The files `token` and `agent-token` of a server, or null if they cannot be read. */
  readonly server: Text
  readonly agent: Text
  /** Whether `k3s_join_token_ttl` is set. */
  readonly expires: boolean
}

/**
 * - `own`: the agent keeps its join token.
 * - `new`: it needs one.
 * - `kept`: it keeps a shared token.
 * - `shared`: it gets the separate agent token of the cluster.
 */
export type Credential =
  | { readonly kind: 'own' | 'kept' | 'shared'; readonly token: string }
  | { readonly kind: 'new'; readonly token: null }

/** Chooses the token of an agent. It has the token of the servers only if it had that before, so that nothing restarts. */
export function credentialOf({ present, server, agent, expires }: Tokens): Credential {
  const had = present === null ? null : parseToken(present)
  if (had?.kind === 'join') return { kind: 'own', token: parseToken(server ?? present!).prefix + had.secret }
  if (server === null) return { kind: 'new', token: null }
  // Without a separate token, agent-token is a link to token.
  const accepted = (agent !== null && parseToken(agent).kind === 'node' ? agent : server).trim()
  const { secret } = parseToken(accepted)
  if (secret === had?.secret) return { kind: 'kept', token: accepted }
  if (expires || secret === parseToken(server).secret) return { kind: 'new', token: null }
  return { kind: 'shared', token: accepted }
}

export const nodeLabel = 'tsplay.dev/join-token-of'

/** A node name can be too long for a label. */
export const labelOf = (node: string): string => sha256(node).slice(0, 32)

export const selectorOf = (node: string): string => `${nodeLabel}=${labelOf(node)}`

const unitMs = { h: 3_600_000, m: 60_000, s: 1000 }

/** Returns the Secret that makes the API server accept the join token `ID.SECRET`. A `ttl` of zero never ends. */
export function secretOf(token: string, node: string, ttl: string, now: number) {
  const [id = '', secret = ''] = token.split('.')
  const ms = [...ttl.matchAll(/([\d.]+)([hms])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * unitMs[unit as keyof typeof unitMs],
    0,
  )
  const fields = {
    'token-id': id,
    'token-secret': secret,
    description: `join of ${node}`,
    'usage-bootstrap-authentication': 'true',
    'auth-extra-groups': 'system:bootstrappers:k3s:default-node-token',
    ...(ms > 0 && { expiration: `${new Date(now + ms).toISOString().slice(0, 19)}Z` }),
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'bootstrap.kubernetes.io/token',
    metadata: {
      name: `bootstrap-token-${id}`,
      namespace: 'kube-system',
      labels: { [nodeLabel]: labelOf(node) },
    },
    data: Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, Buffer.from(value).toString('base64')]),
    ),
  }
}
