import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import {
  changes,
  failures,
  type PlayResult,
  play,
  playWatched,
  readInventory,
  writeInventory,
} from '../roles/play.js'

// A cluster with volumes, whose inventory names, SSH aliases, host names and node names all differ. The tests build on each other.
const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const machines = { control: 'server-1', worker1: 'agent-1', worker2: 'agent-2', worker3: 'server-2' }
const storage = '/var/lib/rancher/k3s/storage'
const sshConfig = join(lab.dir, 'in-use.ssh')
let inventory: string
let release = lab.releases[0]!

/** Writes the SSH aliases. The alias of an unreachable host leads to a closed port. */
function writeAliases(unreachable = ''): void {
  const entries = Object.entries(machines).map(
    ([name, host]) =>
      `Host ssh-${name}\n  HostName ${k3s.address(host)}\n  Port ${name === unreachable ? 1 : 22}\n`,
  )
  writeFileSync(sshConfig, entries.join(''))
}

function inventoryWith(worker1Node: string): string {
  const { vars } = readInventory(lab).k3s_cluster
  const host = (name: string, more = {}) => ({ [name]: { ansible_host: `ssh-${name}`, ...more } })
  const agents = {
    ...host('worker1', { agent_config_yaml: { 'node-name': worker1Node } }),
    ...host('worker2'),
    ...host('worker3', { agent_config_yaml: { 'node-name': 'blue' } }),
  }
  return writeInventory(lab, `in-use-${worker1Node}`, {
    k3s_cluster: {
      children: {
        server: { hosts: host('control', { server_config_yaml: { 'node-name': 'white' } }) },
        agent: { hosts: agents },
      },
      vars: {
        ...vars,
        ansible_port: undefined,
        k3s_version: release,
        airgap_dir: join(lab.dir, 'k3s', release),
        api_endpoint: k3s.address('server-1'),
        ansible_ssh_common_args: `-F ${sshConfig} ${vars.ansible_ssh_common_args}`,
      },
    },
  })
}

const options = (words: string[]) => words.flatMap((word) => (word.startsWith('-') ? [word] : ['-e', word]))
const run = (playbook: string, ...words: string[]) => play(inventory, playbook, ...options(words))
const changed = (result: PlayResult) => Object.keys(result.stats).filter((host) => changes(result)[host])

async function succeed(playbook: string, ...words: string[]): Promise<PlayResult> {
  const result = await run(playbook, ...words)
  expect(failures(result)).toBe('')
  return result
}

/** Expects a refusal without any change, and returns its message. */
async function refusal(playbook: string, ...words: string[]): Promise<string> {
  const result = await run(playbook, ...words)
  expect([result.code, changed(result)], failures(result)).toEqual([2, []])
  return failures(result)
}

const nodes = async () =>
  (await k3s.kubectl('server-1', 'get nodes --no-headers'))
    .trim()
    .split('\n')
    .map((line) => line.split(/\s+/).slice(0, 2).join(' '))

const apply = async (...items: object[]) =>
  expect(
    await k3s.kubectl(
      'server-1',
      `apply -f - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND\n`,
    ),
  ).toMatch(/created|configured/)

const fileOf = (claim: string) => `${storage}/pvc-${claim}_shop_${claim}/file`

/** Creates a volume as the local-path provisioner of k3s does, with a file in it. */
async function addVolume(claim: string, node: string, machine: string): Promise<void> {
  await k3s.sh(machine, `mkdir -p ${dirname(fileOf(claim))}; echo precious >${fileOf(claim)}`)
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }]
  await apply({
    ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: `pvc-${claim}` } },
    spec: {
      claimRef: { namespace: 'shop', name: claim },
      persistentVolumeReclaimPolicy: 'Delete',
      local: { path: dirname(fileOf(claim)) },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    },
  })
}

const hasK3s = async (machine: string) => (await k3s.sh(machine, 'ls /usr/local/bin/k3s')).code === 0
const drains = ({ events }: PlayResult) =>
  events.flatMap((event) =>
    event.type === 'host_finished' &&
    /^Drain the node/.test(event.task.name) &&
    event.result.status === 'changed'
      ? [event.result.host]
      : [],
  )

beforeAll(async () => {
  await Promise.all(Object.values(machines).map((name) => lab.fresh(name)))
  await k3s.sh(
    'agent-1',
    `mkdir -p /mnt/ssd/k3s /mnt/ssd/kubelet /var/lib/rancher
    ln -s /mnt/ssd/k3s /var/lib/rancher/k3s; ln -s /mnt/ssd/kubelet /var/lib/kubelet`,
  )
  writeAliases()
  inventory = inventoryWith('red')
  await succeed('cluster')
  await addVolume('orders', 'blue', 'server-2')
})

afterAll(() => Promise.all(Object.values(machines).map((name) => lab.fresh(name))))

describe('the identity of a node', () => {
  const allNodes = ['agent-2 Ready', 'blue Ready', 'red Ready', 'white Ready']

  it('prune removes no node of the inventory, also if a host is unreachable', async () => {
    const pruned = await succeed('scale', 'prune=true')
    expect([changed(pruned), pruned.output]).toEqual([
      [],
      expect.stringContaining('agent: 3 of 3 nodes Ready'),
    ])
    writeAliases('worker1')
    const byRecord = await run('remove-node', 'node=worker1', 'force=true', '--check')
    expect(byRecord.output).toContain('remove red from the cluster')
    const record = await k3s.kubectl(
      'server-1',
      "get node red -o 'jsonpath={.metadata.annotations.tsplay\\.dev/record}'",
    )
    await k3s.kubectl('server-1', 'annotate node red tsplay.dev/record-')
    expect(await refusal('scale', 'prune=true')).toMatch(
      /cannot tell whether red is in the inventory.*worker1/,
    )
    expect(await refusal('remove-node', 'node=worker1')).toMatch(/worker1 cannot be read.*no known host: red/)
    await k3s.kubectl('server-1', `annotate node red 'tsplay.dev/record=${record.trim()}'`)
    writeAliases()
    expect(await nodes()).toEqual(allNodes)
  })

  it('survives a new host name and a restart', async () => {
    await k3s.sh('agent-2', 'hostname agent-2.lab.example; systemctl restart k3s-agent')
    expect(await nodes()).toEqual(allNodes)
    expect(changed(await succeed('cluster'))).toEqual([])
  })

  it('survives an upgrade of a node whose name was not recorded, which drains it', async () => {
    await k3s.sh('agent-2', 'sed -i /^node-name/d /etc/rancher/k3s/config.yaml.d/00-tsplay-registration.yaml')
    release = lab.releases[1]!
    inventory = inventoryWith('red')
    const upgraded = await succeed('upgrade')
    expect(drains(upgraded)).toContain('worker2')
    expect(await nodes()).toEqual(allNodes)
  })

  it('does not change with node-name in the inventory', async () => {
    const renamed = await play(inventoryWith('pink'), 'cluster')
    expect([failures(renamed), changed(renamed)]).toEqual([
      expect.stringMatching(/node-name.*red.*pink/s),
      [],
    ])
  })
})

describe('a reinstalled host', () => {
  it('does not replace its former node if that had a volume', async () => {
    await addVolume('logs', 'agent-2', 'agent-2')
    await lab.fresh('agent-2')
    await expect.poll(nodes).toContain('agent-2 NotReady')
    for (const playbook of ['scale', 'cluster'])
      expect(await refusal(playbook)).toMatch(
        /worker2 has no installation.*shop\/logs on agent-2.*discard_claims=shop\/logs/,
      )
  })

  it('is not wiped when the dead node with its address is removed', async () => {
    await k3s.sh('agent-2', 'hostname green')
    await succeed('scale')
    expect(await refusal('scale', 'prune=true')).toContain('would be lost: shop/logs on agent-2.')
    await succeed('remove-node', 'node=agent-2', 'discard_claims=shop/logs')
    expect(await nodes()).toEqual(['blue Ready', 'green Ready', 'red Ready', 'white Ready'])
    expect((await k3s.sh('agent-2', 'systemctl is-active k3s-agent')).code).toBe(0)
  })
})

describe('a node with a volume', () => {
  it('stays when its pool shrinks', async () => {
    const spec = { nodeName: 'green', containers: [{ name: 'main', image: 'none' }] }
    await apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'guest' }, spec })
    expect(drains(await succeed('scale', 'pool=agent', 'replicas=2'))).not.toEqual([])
    expect(await nodes()).toEqual(['blue Ready', 'red Ready', 'white Ready'])
    expect([await hasK3s('agent-2'), (await k3s.sh('server-2', `cat ${fileOf('orders')}`)).text]).toEqual([
      false,
      'precious\n',
    ])
  })

  it.each([
    ['remove-node', 'node=worker3', 'force=true'],
    ['scale', 'pool=agent', 'replicas=0'],
    ['replace', 'pool=agent', 'old=worker3', 'replicas=2'],
  ])('is refused by %s.yaml with the name of the claim', async (playbook, ...words) => {
    expect(await refusal(playbook, ...words)).toMatch(
      /would be lost: shop\/orders on blue\..*discard_claims=shop\/orders/,
    )
  })

  it('is refused if it has the last healthy replica of Longhorn', async () => {
    const replica = (nodeID: string, failedAt: string) => ({
      ...{ apiVersion: 'longhorn.io/v1beta2', kind: 'Replica', metadata: { name: nodeID } },
      spec: { volumeName: 'media', nodeID, healthyAt: '2026-01-01T00:00:00Z', failedAt },
    })
    await apply(replica('red', ''), replica('white', '2026-01-02T00:00:00Z'))
    expect(await refusal('remove-node', 'node=red')).toContain('media (no PVC) (Longhorn) on red')
  })

  it('is named by a backup', async () => {
    const { output } = await succeed('backup', 'sqlite=stop', `backup_dir=${lab.dir}/in-use-backups`)
    expect(output).toMatch(/no volume data.*not included.*shop\/orders on blue/s)
  })

  it('leaves with discard_volumes, and the plan names the loss', async () => {
    const { output } = await succeed('remove-node', 'node=blue', 'discard_volumes=true', '--check')
    expect(output).toContain('these volumes are lost: shop/orders on blue')
    expect(output).toContain('deletes the volumes shop/orders')
    await succeed('remove-node', 'node=blue', 'discard_volumes=true')
    expect([await nodes(), await hasK3s('server-2')]).toEqual([['red Ready', 'white Ready'], false])
  })
})

describe('reset.yaml', () => {
  it.each([
    ['worker1', /worker1: still a node of the remaining cluster/],
    ['control', /a reset of control destroys the datastore of the nodes that --limit excludes: red\./],
  ])('refuses --limit %s', async (host, message) => {
    expect(await refusal('reset', 'confirm=tsplay-lab', `--limit=${host}`)).toMatch(message)
  })

  it('plans the other hosts while a server whose settings need its facts is down', async () => {
    writeAliases('control')
    const settings = { server_config_yaml: { 'node-ip': '<%= facts.network.default_ipv4.address %>' } }
    writeFileSync(join(lab.dir, 'in-use-facts.json'), JSON.stringify(settings))
    const { output } = await run('reset', `@${lab.dir}/in-use-facts.json`, '--template-extra-vars', '--check')
    writeAliases()
    expect(output).toMatch(/unreachable: control.*could not be read.*uninstall Kubernetes on worker1/s)
  })

  it('shows the cluster, its hosts and its volumes before it asks, and keeps links to a data disk', async () => {
    await addVolume('mail', 'red', 'agent-1')
    await k3s.sh('agent-1', 'touch /var/lib/kubelet/state')
    let shown = ''
    const answer = (output: string) => {
      shown = output
      return 'tsplay-lab'
    }
    expect(failures(await playWatched(inventory, 'reset', [], { answer }))).toBe('')
    expect(shown).toMatch(
      /cluster: tsplay-lab.*: control, worker1.*these volumes are deleted: shop\/mail on red/s,
    )
    const left = await k3s.sh(
      'agent-1',
      'readlink /var/lib/rancher/k3s /var/lib/kubelet; find /mnt/ssd -mindepth 2',
    )
    expect(left.text).toBe('/mnt/ssd/k3s\n/mnt/ssd/kubelet\n')
    expect(await hasK3s('server-1')).toBe(false)
  })
})
