import { pure } from 'tsplay'
import type { LoopResult, TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

/** The join token of an agent: the agent token, or the server token if there is none. */
export const k3sAgentToken = pure(
  (input: {
    k3s_join_token_ttl: Text
    k3s_kept_token: Text
    k3s_first_server: string
    k3s_tokens?: LoopResult
    k3s_join_token?: TaskResult
  }) => {
    const serverToken = input.k3s_tokens?.results?.[1]?.text?.trim()
    const expiringToken = input.k3s_kept_token ?? input.k3s_join_token?.stdout?.trim()
    const token = input.k3s_join_token_ttl === null ? serverToken : expiringToken
    return token ?? `(the token of ${input.k3s_first_server}, once it runs)`
  },
)
