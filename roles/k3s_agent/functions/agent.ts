import { pure } from 'tsplay'
import type { LoopResult, TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

function agentTokenOf(tokens: LoopResult | undefined): string | undefined {
  const [_serverToken, agentToken] = tokens?.results ?? []
  return agentToken?.text?.trim()
}

/** Returns whether tasks/token.yaml has read the agent token. */
export const k3sHasAgentToken = pure((tokens?: LoopResult) => agentTokenOf(tokens) !== undefined)

/** Returns the join token of an agent: the agent token or, with `k3s_join_token_ttl`, its own short-lived one. */
export const k3sAgentToken = pure(
  (input: {
    k3s_join_token_ttl: Text
    k3s_kept_token: Text
    k3s_first_server: string
    k3s_tokens?: LoopResult
    k3s_join_token?: TaskResult
  }) => {
    const expiringToken = input.k3s_kept_token ?? input.k3s_join_token?.stdout?.trim()
    const token = input.k3s_join_token_ttl === null ? agentTokenOf(input.k3s_tokens) : expiringToken
    return token ?? `(the token of ${input.k3s_first_server}, once it runs)`
  },
)
