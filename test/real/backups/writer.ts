import { Agent, request } from 'node:https'
import { setTimeout } from 'node:timers/promises'
import { parse } from 'yaml'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import type { ExampleCluster } from '../k3s/example.js'

/** Returns a function that creates a ConfigMap. Unlike kubectl, it never retries. */
export async function configMapClient(
  cluster: Pick<ExampleCluster, 'lab' | 'sh'>,
  namespace: string,
  server = 'server-1',
  timeoutMs = 60_000,
) {
  const { clusters, users } = parse(await cluster.sh(server, 'cat /etc/rancher/k3s/k3s.yaml'))
  const pem = (name: string) =>
    Buffer.from({ ...clusters[0].cluster, ...users[0].user }[`${name}-data`], 'base64')
  const agent = new Agent({
    keepAlive: true,
    ca: pem('certificate-authority'),
    cert: pem('client-certificate'),
    key: pem('client-key'),
  })
  const url = `https://${k3sHosts(cluster.lab).address(server)}:6443/api/v1/namespaces/${namespace}/configmaps`
  return (name: string, text = '') =>
    new Promise<void>((resolve, reject) => {
      const options = {
        agent,
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        signal: AbortSignal.timeout(timeoutMs),
      }
      request(url, options, (response) =>
        response
          .resume()
          .on('end', () =>
            response.statusCode === 201 ? resolve() : reject(new Error(`${name}: ${response.statusCode}`)),
          ),
      )
        .on('error', reject)
        .end(JSON.stringify({ metadata: { name }, data: { text } }))
    })
}

/** Creates ConfigMaps while `work` runs. Fails if one request does. Returns when each was acknowledged. */
export async function whileWriting(
  cluster: ExampleCluster,
  work: () => Promise<void>,
): Promise<Map<string, number>> {
  const create = await configMapClient(cluster, 'default')
  const acknowledged = new Map<string, number>()
  let isDone = false
  const write = async () => {
    while (!isDone && acknowledged.size < 20_000) {
      const name = `write-${Date.now()}`
      await create(name)
      acknowledged.set(name, Date.now())
      await setTimeout(100)
    }
  }
  await Promise.all([write(), work().finally(() => (isDone = true))])
  return acknowledged
}
