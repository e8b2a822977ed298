import { pure } from 'tsplay'
import type { LoopResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import { type Credential, credentialOf, selectorOf } from 'tsplay/roles/lib/k3s/agent-credential.js'
import { parseToken } from 'tsplay/roles/lib/ownership/k3s/token.js'

/** Returns whether tasks/token.yaml has read the tokens of a server. */
export const k3sHasAgentToken = pure((tokens?: LoopResult) => tokens?.results?.[1]?.text !== undefined)

export const k3sAgentCredential = pure(credentialOf)

/** Returns the token of an agent, or null if its join token is still to be created. */
export const k3sAgentToken = pure(
  ({ token }: Credential, server: Text, created: Text): Text =>
    token ?? (server === null || created === null ? null : parseToken(server).prefix + created),
)

/** Returns the forms that a token can have in the files of an agent, the longest first. They reveal nothing that the agent lacks. */
export const k3sTokenForms = pure((present: string, server: string): string[] => {
  const { secret } = parseToken(present)
  const forms = new Set([present, `${parseToken(server).prefix}server:${secret}`, secret])
  return [...forms].sort((a, b) => b.length - a.length)
})

/** Returns the selector of the Secrets with the join tokens of a node. */
export const k3sJoinTokenSelector = pure(selectorOf)
