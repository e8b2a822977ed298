import assert from 'node:assert/strict'
import { eventually } from '../../driver/eventually.js'
import { directoryOf, volumeManifest } from '../in-use.js'
import { holder, type Model, mustAnswer, nodesOf, spare, type World } from './model.js'

// These functions read the cluster without tsplay.

interface Item {
  readonly kind: string
  readonly metadata: { name: string; labels?: Record<string, string>; annotations?: Record<string, string> }
  readonly data?: Record<string, string>
  readonly spec: { unschedulable?: boolean }
  readonly status: {
    addresses: { address: string }[]
    conditions: { type: string; status: string }[]
    capacity: { pods: string }
    nodeInfo: { kubeletVersion: string }
  }
}

function kubectl({ servers, down, isKubeadm }: Model, { cluster }: World, words: string): Promise<string> {
  const command = isKubeadm ? 'kubectl --kubeconfig=/etc/kubernetes/admin.conf' : 'k3s kubectl'
  return cluster.sh(
    servers.find((host) => !down.includes(host))!,
    `${command} --request-timeout=10s ${words}`,
  )
}

const list = async (model: Model, world: World, kinds: string): Promise<Item[]> =>
  JSON.parse(await kubectl(model, world, `get ${kinds} -o json 2>/dev/null`)).items

/** Writes the number of writes to the Secret and to the volume. The first write creates both. */
export async function writeData(model: Model, world: World): Promise<void> {
  const value = Buffer.from(String(model.writes)).toString('base64')
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: { name: orders }\ndata: { writes: ${value} }`
  const volume = model.writes === 0 ? `---\n${volumeManifest(world.cluster, holder)}\n` : ''
  await eventually(() => kubectl(model, world, `apply -f - <<'END'\n${secret}\n${volume}END`))
  const directory = directoryOf(world.cluster)
  await world.cluster.sh(holder, `mkdir -p ${directory} && echo ${model.writes} >${directory}/order`)
  model.secrets = [model.writes]
}

/** Checks the file if its host runs, and the objects if the API must answer. */
export async function checkData(model: Model, world: World): Promise<void> {
  if (!model.down.includes(holder))
    assert.equal(await world.cluster.sh(holder, `cat ${directoryOf(world.cluster)}/order`), `${model.writes}`)
  if (!mustAnswer(model)) return
  const items = await eventually(() => list(model, world, 'secrets,persistentvolumes,nodes'))
  const find = (kind: string, name: string) =>
    items.find((item) => item.kind === kind && item.metadata.name === name) ??
    assert.fail(`the ${kind} ${name} is gone`)
  find('PersistentVolume', 'orders-disk')
  find('Node', holder)
  const secret = Number(Buffer.from(find('Secret', 'orders').data!.writes!, 'base64').toString())
  assert.ok(model.secrets.includes(secret), `the Secret has ${secret}, not ${model.secrets.join(' or ')}`)
}

/** Checks that each node has the address of its host. Swapped addresses are no fault once the nodes have them. */
export async function checkAddresses(model: Model, world: World): Promise<void> {
  for (const { metadata, status } of await list(model, world, 'nodes')) {
    const { address } = world.cluster.lab.hosts.find(({ name }) => name === metadata.name)!
    assert.ok(
      status.addresses.some((each) => each.address === address),
      `status.yaml has missed the new address of ${metadata.name}`,
    )
  }
}

/** Returns the max-pods of the model that a node runs with. The stand-in shows it only in its arguments. */
function maxPodsOf({ metadata, status }: Item): string | undefined {
  const value = /max-pods=(10\d)/.exec(metadata.annotations?.['k3s.io/node-args'] ?? '')?.[1]
  return value ?? /^10\d$/.exec(status.capacity.pods)?.[0]
}

/** Checks that the nodes and objects are those of the inventory. `checkData` looks for a skipped node. */
export async function checkMatch(model: Model, world: World, skipped: readonly string[]): Promise<void> {
  const { label, maxPods, manifest, mistake } = model.wanted
  assert.deepEqual({ mistake, down: model.down }, { mistake: undefined, down: skipped }, 'it cannot match')
  const { vars } = world.cluster
  const release = model.isKubeadm ? vars.kubeadm_version : vars.k3s_version
  // A kubelet reports its status, and k3s applies its manifests, at intervals.
  await eventually(async () => {
    const items = await list(model, world, 'nodes,configmaps')
    const nodes = items.filter(({ kind, metadata }) => kind === 'Node' && !skipped.includes(metadata.name))
    const found = nodes.map((node) => [
      node.metadata.name,
      {
        ready: node.status.conditions.find(({ type }) => type === 'Ready')?.status,
        isCordoned: node.spec.unschedulable === true,
        release: node.status.nodeInfo.kubeletVersion,
        label: node.metadata.labels?.rack,
        maxPods: maxPodsOf(node),
      },
    ])
    const expected = { ready: 'True', isCordoned: false, release, label, maxPods }
    assert.deepEqual(
      Object.fromEntries(found),
      Object.fromEntries(
        nodesOf(model).flatMap((name) => (skipped.includes(name) ? [] : [[name, expected]])),
      ),
    )
    assert.equal(items.find(({ metadata }) => metadata.name === 'shop')?.data?.manifest, manifest)
  }, 30_000)
}

/** Returns the settings and programs of the hosts. Without a fault, it adds the services' starts and the nodes' marks. */
export async function snapshot(model: Model, world: World): Promise<string[]> {
  const files = `find /etc/rancher /etc/kubernetes /etc/systemd/system -type f ! -name k3s.yaml -exec cksum {} + 2>/dev/null | sort -k 3
ls -l /usr/local/bin`
  const starts = 'systemctl show -P InvocationID k3s k3s-agent kubelet containerd'
  const hosts = [...model.servers, holder, spare].filter((host) => !model.down.includes(host))
  const texts = await Promise.all(
    hosts.map(async (host) =>
      (await world.cluster.sh(host, model.isHurt ? files : `${files}; ${starts}`))
        .split('\n')
        .map((line) => `${host}: ${line}`),
    ),
  )
  const nodes = model.isHurt ? [] : await list(model, world, 'nodes')
  return [...texts.flat(), ...nodes.map(({ metadata, spec }) => JSON.stringify([metadata.labels, spec]))]
}
