import { readFileSync } from 'node:fs'
import { recordAnnotation } from '../../../roles/lib/cluster/node-record.js'
import { renderInventory } from '../../../test/lab/inventory.js'
import { labDir } from '../../../test/lab/paths.js'
import { readState } from '../../../test/lab/state.js'
import type { Build } from '../builds.js'
import { manyHosts, withManyHosts } from '../many-hosts.js'
import { runTsplay } from '../process.js'
import type { TestBed } from '../test-bed.js'

/** Registers or deletes Nodes until the cluster has this many hosts. Returns the inventory arguments. */
type Resize = (hosts: number) => Promise<string[]>

const script = '/usr/local/sbin/tsplay-light-agent'
/** Light agents send no heartbeats, so the stand-in must not mark them NotReady. */
const knobs = JSON.stringify({ knobs: { nodeGraceMs: 86_400_000, heartbeatMs: 86_400_000 } })
/** A pod network large enough for 8,192 nodes. */
const podNetwork = { 'cluster-cidr': '10.64.0.0/11' }

/** Three servers with the k3s stand-in, and many "light" agents: extra addresses of one real agent, sharing its files. */
export async function withLightCluster<T>(
  bed: TestBed,
  build: Build,
  work: (resize: Resize) => Promise<T>,
): Promise<T> {
  const state = readState(labDir())!
  const servers = state.hosts.filter(({ kind }) => kind === 'server')
  const sharedAgent = state.hosts.find(({ name }) => name === bed.hosts.at(-1)!.name)!
  const inventoryOf = (name: string, hosts: typeof servers): string[] => [
    '-i',
    bed.write(name, renderInventory(labDir(), { ...state, hosts })),
  ]
  const kubectl = (args: string): Promise<string> => bed.onHost('server-1', `k3s kubectl ${args}`)
  const put = (host: string, path: string, text: string): Promise<string> =>
    bed.onHost(host, `mkdir -p "$(dirname ${path})" && cat >${path} <<'TSPLAY'\n${text}\nTSPLAY`)

  for (const { name } of [...servers, sharedAgent]) {
    await bed.fresh(name)
    await put(name, '/etc/tsplay-lab/k3s-faults.json', knobs)
  }
  const settings = [
    '-i',
    bed.write('settings.yaml', JSON.stringify({ all: { vars: { server_config_yaml: podNetwork } } })),
  ]
  await runTsplay(
    [
      ...inventoryOf('real.yaml', [...servers, sharedAgent]),
      ...settings,
      'cluster.yaml',
      '--output',
      'plain',
    ],
    { cwd: build.root },
  )
  await put(sharedAgent.name, script, readFileSync(new URL('light-agent.sh', import.meta.url), 'utf8'))
  const node = await kubectl(`get node ${sharedAgent.name} -o json`)

  const resize = async (hosts: number, knownHosts: string): Promise<string[]> => {
    const agents = manyHosts(hosts - servers.length)
    const present = (await kubectl('get nodes -o name')).replaceAll('node/', '').trim().split('\n')
    const wanted = [...servers, ...agents].map(({ name }) => name)
    const surplus = present.filter((name) => !wanted.includes(name))
    if (surplus.length > 0) await kubectl(`delete node ${surplus.join(' ')}`)
    const missing = agents.filter(({ name }) => !present.includes(name))
    for (let at = 0; at < missing.length; at += 20) {
      const items = missing.slice(at, at + 20).map(({ name, address, port }) => {
        const copy = JSON.parse(
          node.replaceAll(sharedAgent.name, name).replaceAll(sharedAgent.address, address),
        )
        const login = { host: name, address, port, user: 'root', groups: ['agent', 'k3s_cluster', 'light'] }
        const record = { ...JSON.parse(copy.metadata.annotations[recordAnnotation]), login }
        copy.metadata.annotations[recordAnnotation] = JSON.stringify(record)
        return { ...copy, metadata: { ...copy.metadata, uid: undefined, resourceVersion: undefined } }
      })
      await put('server-1', '/run/nodes.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
      await kubectl('create -f /run/nodes.json')
    }
    const access = { ansible_user: 'root', ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHosts}` }
    const entries = agents.map(({ name, address, port }) => [
      name,
      { ansible_host: address, ansible_port: port },
    ])
    const light = { light: { hosts: Object.fromEntries(entries), vars: access } }
    const inventory = { k3s_cluster: { children: { agent: { children: light } } } }
    return [
      ...inventoryOf('servers.yaml', servers),
      ...settings,
      '-i',
      bed.write(`light-${hosts}.yaml`, JSON.stringify(inventory)),
    ]
  }
  return withManyHosts(
    bed,
    (_, { knownHosts }) => work((hosts) => resize(hosts, knownHosts)),
    `ForceCommand sh ${script}\n`,
  )
}
