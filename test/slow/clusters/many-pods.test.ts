import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { Agent, request } from 'node:https'
import { join } from 'node:path'
import { promisify } from 'node:util'
import pLimit from 'p-limit'
import { expect, it, onTestFinished } from 'vitest'
import { noTimeout } from '../../lab/clusters/random.js'
import { program } from '../../lab/program.js'
import { type ApiServer, startApiServer } from '../../support/api-server.js'

/** Sends objects without kubectl, which would take most of the time. */
function senderOf({ home }: ApiServer) {
  const { clusters, users } = JSON.parse(readFileSync(join(home, 'kubeconfig'), 'utf8'))
  const agent = new Agent({ keepAlive: true, ca: readFileSync(join(home, 'apiserver.crt')) })
  const headers = { authorization: `Bearer ${users[0].user.token}`, 'content-type': 'application/json' }
  return (method: string, path: string, body: object) =>
    new Promise<void>((resolve, reject) =>
      request(`${clusters[0].cluster.server}/api/v1/${path}`, { agent, headers, method }, (response) =>
        response
          .resume()
          .on('end', () =>
            response.statusCode! < 300 ? resolve() : reject(new Error(`${path}: ${response.statusCode}`)),
          ),
      )
        .on('error', reject)
        .end(JSON.stringify(body)),
    )
}

const podsPerNode = 40

const nodeOf = (at: number) => ({
  metadata: { name: `node-${at}` },
  status: {
    conditions: [{ type: 'Ready', status: 'True' }],
    images: Array.from({ length: 50 }, (_, image) => ({
      names: [`registry.example/shop/part-${image}@sha256:${'0'.repeat(64)}`],
    })),
  },
})

/** The pod has about 8 KB in the API. Every thousandth has no controller, and does not start. */
function podOf(at: number) {
  const isBroken = at % 1000 === 999
  const env = Array.from({ length: 40 }, (_, index) => ({
    name: `SETTING_${index}`,
    value: `${at}-${'x'.repeat(60)}`,
  }))
  const owner = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    name: `web-${at % 500}`,
    uid: `${at % 500}`,
    controller: true,
  }
  const state = isBroken ? { waiting: { reason: 'CrashLoopBackOff' } } : { running: {} }
  return {
    metadata: {
      name: `web-${at}`,
      labels: { app: `web-${at % 500}` },
      ownerReferences: isBroken ? [] : [owner],
    },
    spec: {
      nodeName: `node-${Math.floor(at / podsPerNode)}`,
      containers: [{ name: 'web', image: 'web', env }],
    },
    status: {
      phase: 'Running',
      conditions: [{ type: 'Ready', status: isBroken ? 'False' : 'True' }],
      containerStatuses: [{ name: 'web', ready: !isBroken, state }],
    },
  }
}

/** These are the reads of `status`, of the list after a repair, of a plan and of a drain. */
const playbook = `
- hosts: localhost
  gather_facts: false
  tasks:
    - { kube_workloads: { kubectl: kubectl }, register: listed }
    - { kube_status: { cluster: shop, distribution: k3s, hosts: [], items: "<%= listed.items %>" }, register: found }
    - { kube_held_pods: { kubectl: kubectl }, register: held }
    - { k8s_node: { name: node-0, drain: {}, kubectl: kubectl }, check_mode: true, register: drain }
    - copy:
        dest: "<%= result %>"
        content: "<%= toJson([found.status.nodes.ready, found.status.pods_not_running.length, held.pods.length, drain.pods.length]) %>"
`

async function measure({ home, env }: ApiServer) {
  writeFileSync(join(home, 'read.yaml'), playbook)
  const words = ['-i', 'localhost,', '-c', 'local', 'read.yaml', '-e', `result=${home}/result`]
  // The figures include kubectl, which runs on this machine too.
  await promisify(execFile)(
    '/usr/bin/time',
    ['-f', '%U %S %M', '-o', 'cost', process.execPath, program, ...words],
    {
      cwd: home,
      env: { ...env, GOGC: '100', TSPLAY_JOURNAL: 'none' },
    },
  )
  const [user, system, memory] = readFileSync(join(home, 'cost'), 'utf8').split(' ').map(Number)
  const result = JSON.parse(readFileSync(join(home, 'result'), 'utf8'))
  process.stderr.write(
    `${result[0] * podsPerNode} pods: ${(user! + system!).toFixed(1)} s of CPU, ${memory! >> 10} MB\n`,
  )
  return { result, cpu: user! + system!, memory: memory! }
}

it(
  'ten times the pods take at most ten times the CPU and the memory',
  async () => {
    const server = await startApiServer({ flags: { 'disable-admission-plugins': 'ServiceAccount' } })
    onTestFinished(() => server.stop())
    const [send, limit] = [senderOf(server), pLimit(16)]
    const fill = (from: number, to: number) =>
      limit.map(
        Array.from({ length: to - from }, (_, at) => from + at),
        async (at) => {
          if (at % podsPerNode === 0) await send('POST', 'nodes', nodeOf(at / podsPerNode))
          await send('POST', 'namespaces/default/pods', podOf(at))
          await send('PUT', `namespaces/default/pods/web-${at}/status`, podOf(at))
        },
      )
    await fill(0, 2000)
    const small = await measure(server)
    await fill(2000, 20_000)
    const large = await measure(server)
    expect([small.result, large.result]).toEqual([
      [50, 2, 2, podsPerNode],
      [500, 20, 20, podsPerNode],
    ])
    expect(large.cpu).toBeLessThan(10 * small.cpu)
    expect(large.memory).toBeLessThan(10 * small.memory)
  },
  noTimeout,
)
