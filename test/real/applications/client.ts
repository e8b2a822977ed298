import assert from 'node:assert/strict'
import { get as getHttp } from 'node:http'
import { get as getHttps, type RequestOptions } from 'node:https'
import { text } from 'node:stream/consumers'
import { parse } from 'yaml'
import { readinessOf } from '../../../roles/lib/kubernetes/api/fields.js'
import type { Node, Pod } from '../../../roles/lib/kubernetes/api/kinds.js'
import { sleep } from '../../lab/run.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { nodePort, page } from './site.js'

/** Sends a request over a new connection. Returns the body, or the error. */
export const request = (url: string, options: RequestOptions = {}): Promise<string> =>
  new Promise<string>((resolve, reject) => {
    const get = url.startsWith('https') ? getHttps : getHttp
    const all = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(3000), ...options }
    get(url, all, (response) => resolve(text(response))).on('error', reject)
  }).then((body) => body.trim(), String)

/** Returns a function that lists objects on whichever server answers first. */
async function readerOf(cluster: Cluster) {
  const { user } = parse(await cluster.kubectl('config view --raw')).users[0]
  const login = { cert: atob(user['client-certificate-data']), key: atob(user['client-key-data']) }
  const servers = cluster.servers.map((server) => cluster.addressOf(server))
  return <T>(path: string): Promise<T[]> =>
    Promise.any(
      servers.map(async (server) => {
        const { items } = JSON.parse(await request(`https://${server}:6443/api/v1/${path}`, login))
        return items ?? assert.fail(path)
      }),
    )
}

/**
 * Requests the site each second while `operation` runs: through Traefik with k3s, and through a node port with kubeadm. As a load
 * balancer would, the client uses a node that is Ready and not cordoned. At most two requests may fail for each move of Traefik.
 * @param through a node that stays up, for a cluster whose API this machine cannot reach
 */
export async function whileServing(
  cluster: Cluster,
  name: string,
  operation: () => Promise<unknown>,
  through?: string,
): Promise<void> {
  const read = through ? undefined : await readerOf(cluster)
  const urlOf = (node: string) => `http://${cluster.addressOf(node)}:${isKubeadm(cluster) ? nodePort : 80}/`
  const traefiks = new Set<string>()
  let up = through ? [through] : []
  const look = async () => {
    if (!read) return
    const [nodes, pods] = await Promise.all([
      read<Node>('nodes'),
      read<Pod>('namespaces/kube-system/pods?labelSelector=app.kubernetes.io/name=traefik'),
    ])
    const names = nodes.flatMap((node) =>
      readinessOf(node) === 'True' && !node.spec?.unschedulable ? node.metadata.name : [],
    )
    // The node that has been up for the longest time comes first.
    up = [...new Set([...up.filter((node) => names.includes(node)), ...names])]
    for (const pod of pods) if (readinessOf(pod) === 'True') traefiks.add(pod.metadata.name)
  }
  await look()
  for (const node of up) await eventually(async () => assert.equal(await request(urlOf(node)), page))

  const start = Date.now()
  const requests: Promise<string>[] = []
  const send = async (node: string) => {
    const label = `${new Date().toISOString()} ${node}`
    const body = await request(urlOf(node))
    return body === page ? '' : `${label}: ${body}`
  }
  const ticker = setInterval(() => {
    requests.push(send(up[0]!))
    look().catch(() => undefined)
  }, 1000)
  // An outage may outlast the run.
  await operation()
    .then(() => sleep(5000))
    .finally(() => clearInterval(ticker))
  const failed = (await Promise.all(requests)).filter(Boolean)
  const moves = Math.max(0, traefiks.size - 1)
  const seconds = Math.round((Date.now() - start) / 1000)
  console.log(
    `${name}: ${failed.length} of ${requests.length} requests failed in ${seconds} s, with ${moves} moves of Traefik`,
  )
  assert.ok(failed.length <= 2 * moves, failed.join('\n'))
}
