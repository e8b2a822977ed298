import { randomInt } from 'node:crypto'
import { defineModule, z } from 'tsplay'
import { int, outputText, seconds, text } from 'tsplay/kit'
import { secretOf, selectorOf } from 'tsplay/roles/lib/k3s/agent-credential.js'
import { create, remove } from 'tsplay/roles/lib/kubernetes/api/change.js'
import { list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { kubectl } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, requestLimit, runKubectl } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { parseToken } from 'tsplay/roles/lib/ownership/k3s/token.js'

const args = z.strictObject({
  node: text.describe('The name of the node.'),
  token: text.nullable().default(null).describe('The join token that the node has. Default: a new one.'),
  ttl: z
    .string()
    .regex(/^(0|(\d+(\.\d+)?[hms])+)$/, 'k3s_join_token_ttl must be a time such as 1h or 30m')
    .default('0')
    .describe('The time after which the token expires, such as 1h. 0 means never.'),
  kubectl,
  timeout: int.default(20).describe('The time limit of a request, in seconds.'),
  wait: seconds.default(20).describe('How long to wait after each write until the server accepts the token.'),
})
type Args = z.output<typeof args>

const random = (length: number): string => Array.from({ length }, () => randomInt(36).toString(36)).join('')

const namespace = 'kube-system'

/** Waits until the API server accepts the token. It looks only in its cache of Secrets, which can lag, or lose an event. */
async function isAccepted(client: Client, token: string, wait: number): Promise<boolean> {
  const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } }
  const path = `/apis/${review.apiVersion}/tokenreviews`
  const words = ['create', '--raw', path, '-f', '-', requestLimit(client)]
  const ask = async (): Promise<boolean> => {
    const { code, stdout } = await runKubectl(client, words, [review])
    return code === 0 && JSON.parse(outputText(stdout)).status?.authenticated === true
  }
  return poll(client.host, { wait_timeout: wait, wait_sleep: 1 }, ask, Boolean)
}

export const k3sJoinToken = defineModule({
  name: 'k3s_join_token',
  doc: {
    summary: 'Make the cluster accept the join token of a node, and no earlier one of that node',
    description:
      'Runs on a server. Returns the token as `text`, without the hash of the CA. After a change, `accepted` tells whether this server accepts it. Use `no_log`.',
    examples: ['- k3s_join_token: { node: agent-1, kubectl: k3s kubectl }\n  no_log: true\n  register: join'],
  },
  args,
  canOverlap: true,
  async probe(host, { node, token, kubectl, timeout }: Args) {
    const found = await list(clientFor(host, { kubectl, timeout }), 'secrets', {
      namespace,
      labelSelector: selectorOf(node),
    })
    return {
      token: token === null ? `${random(6)}.${random(16)}` : parseToken(token).secret,
      found,
    }
  },
  diff({ node, ttl, token: given }, { token, found }) {
    const secret = secretOf(token, node, ttl, Date.now())
    const names = [...new Set([secret, ...found].map(({ metadata }) => metadata.name))]
    const expires = [secret, ...found].some(({ data }) => 'expiration' in Object(data))
    if (found.length === 1 && names.length === 1 && !expires) return undefined
    const former = given === null && found.length === 0 ? [] : names
    return { summary: [`register the join token of ${node}`], data: { secret, former, token } }
  },
  async apply(host, { kubectl, timeout, wait }, { data: { secret, former, token } }) {
    const client = clientFor(host, { kubectl, timeout })
    const register = async (replaced: readonly string[]): Promise<boolean> => {
      await remove(client, 'secrets', { names: replaced, namespace })
      await create(client, [secret])
      return isAccepted(client, token, wait)
    }
    return { accepted: (await register(former)) || (await register([secret.metadata.name])) }
  },
  result: (_args, { token }) => ({ text: token }),
})
