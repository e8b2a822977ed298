import { readdirSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { pem } from '../../unit/roles/adoption/installation.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changes, failures, type PlayResult, play, readInventory, root, writeInventory } from './play.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const hosts = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']

function inventoryOf(servers: readonly string[], agents: readonly string[], vars: object = {}): string {
  const { k3s_cluster: cluster } = readInventory(lab)
  // replace.yaml needs a second agent. Runs that list `successor` are refused before they use it.
  const group = (names: readonly string[]) => ({
    hosts: Object.fromEntries(
      names.map((name) => [name, { ansible_host: k3s.address(name === 'successor' ? 'agent-1' : name) }]),
    ),
  })
  return writeInventory(lab, 'ownership', {
    // Both clusters share a token, to show that the token does not identify a cluster.
    k3s_cluster: {
      children: { server: group(servers), agent: group(agents) },
      vars: { ...cluster.vars, token: 'changeme!', ...vars },
    },
  })
}

/** Returns each host's service state and configuration. Data is only checked for existence, since a running cluster changes it. */
const fingerprints = (names: readonly string[]) =>
  Promise.all(
    names.map(async (name) => {
      const script = `systemctl show -p MainPID,ActiveState k3s k3s-agent; ls -d /var/lib/rancher/k3s/*/*
        find /etc/rancher /etc/kubernetes /etc/systemd/system /etc/sysctl.d /usr/local/bin -type f -printf '%p %T@\\n' 2>/dev/null | sort`
      return (await k3s.sh(name, script)).text
    }),
  )

/** The options that make each playbook act on the host. */
const optionsOf = (host: string): Record<string, string[]> => ({
  addons: [],
  apply: [],
  backup: [],
  certificates: ['-e', 'rotate=true'],
  cluster: [],
  kubeconfig: ['-e', `kubeconfig=${lab.dir}/ownership.kubeconfig`],
  patch: [],
  preflight: [],
  reboot: [],
  'remove-node': ['-e', `node=${host}`],
  replace: ['-e', 'pool=agent', '-e', 'old=agent-1', '-e', 'replicas=1'],
  restore: ['-e', 'snapshot=latest', '-e', 'confirm=tsplay-lab'],
  scale: [],
  'secrets-encryption': ['-e', 'enable=true'],
  snapshots: [],
  start: [],
  stop: [],
  token: [],
  upgrade: [],
  verify: [],
})
const playbooks = Object.keys(optionsOf(''))
/** The playbooks that never touch a foreign agent: they run only on servers, or only on nodes of the cluster. */
const serverPlaybooks = ['backup', 'kubeconfig', 'secrets-encryption', 'snapshots', 'verify', 'remove-node']
const k3sOnlyPlaybooks = ['secrets-encryption', 'snapshots', 'start', 'stop', 'token']

async function expectRefusal(
  inventory: string,
  playbook: string,
  reasons: Record<string, RegExp>,
): Promise<PlayResult> {
  const run = await play(inventory, playbook, ...(optionsOf(Object.keys(reasons)[0]!)[playbook] ?? []))
  expect(run.code, run.output.slice(-1500)).toBe(2)
  for (const reason of Object.values(reasons)) expect(failures(run)).toMatch(reason)
  return run
}

const expectNoChanges = (run: PlayResult) => expect(Object.values(changes(run)).filter(Boolean)).toEqual([])

afterAll(() => Promise.all(hosts.map((name) => lab.fresh(name))))

it('optionsOf lists every playbook that operates on a cluster', () => {
  const others = [
    'backups',
    'download',
    'prepare',
    'reset',
    'status',
    'conformance',
    'docker',
    'rootless',
    'unlock',
  ]
  const shipped = readdirSync(`${root}/playbooks`).flatMap((name) => /^(.*)\.yaml$/.exec(name)?.[1] ?? [])
  expect(shipped.sort()).toEqual([...playbooks, ...others].sort())
})

describe('with k3s', () => {
  const refusalsByHost = {
    'server-2': /server-2 belongs to another cluster, so it is left alone: its CA is not that of server-1/,
    'server-3': /server-3 has kubeadm, but the inventory is for k3s, so it is left alone/,
    'agent-2': /the k3s of agent-2 cannot be read, so it is left alone: .*config.yaml is not a mapping/,
  }
  const names = Object.keys(refusalsByHost)
  let before: string[]

  beforeAll(async () => {
    await Promise.all(hosts.map((name) => lab.fresh(name)))
    expect(failures(await play(inventoryOf(['server-2'], [], { cluster_context: 'prod' }), 'cluster'))).toBe(
      '',
    )
    expect(failures(await play(inventoryOf(['server-1'], ['agent-1']), 'cluster'))).toBe('')
    k3s.write('server-3', '/etc/kubernetes/kubelet.conf', 'server: https://192.0.2.1:6443\n')
    await k3s.install('agent-2', 'agent', 'server: [\n')
    before = await fingerprints(hosts)
  })

  it.each(playbooks)('%s.yaml refuses a foreign or unreadable server', async (playbook) => {
    expectNoChanges(
      await expectRefusal(
        inventoryOf(['server-1', ...names], ['agent-1', 'successor']),
        playbook,
        refusalsByHost,
      ),
    )
  })

  const agentPlaybooks = playbooks.filter((name) => !serverPlaybooks.includes(name) && name !== 'replace')

  it.each(isSlow ? agentPlaybooks : ['cluster', 'scale', 'upgrade'])(
    '%s.yaml refuses a foreign or unreadable agent',
    async (playbook) => {
      expectNoChanges(
        await expectRefusal(inventoryOf(['server-1'], ['agent-1', ...names]), playbook, refusalsByHost),
      )
    },
  )

  it('replace.yaml refuses a foreign successor', async () => {
    const reason = { 'server-2': refusalsByHost['server-2'] }
    expectNoChanges(
      await expectRefusal(inventoryOf(['server-1'], ['agent-1', 'server-2']), 'replace', reason),
    )
  })

  it('prepare.yaml refuses each foreign or unreadable host separately', async () => {
    const run = await play(inventoryOf(['server-1'], names), 'prepare', '--limit', names.join())
    expect(failures(run).match(/so it is left alone/g)).toHaveLength(3)
  })

  it('--limit does not bypass the cluster identity check', async () => {
    const run = await play(inventoryOf(['server-1'], ['agent-1', 'server-2']), 'stop', '--limit', 'server-2')
    expect(failures(run)).toMatch(refusalsByHost['server-2'])
  })

  it.each(['scale', 'cluster', 'status'])(
    '%s.yaml does not touch spare hosts that belong to another cluster',
    async (playbook) => {
      const run = await play(
        inventoryOf(['server-1'], ['agent-1', ...names], { cluster_pool_sizes: { agent: 1 } }),
        playbook,
      )
      expect(failures(run)).toBe('')
      if (playbook === 'scale')
        for (const reason of Object.values(refusalsByHost)) expect(run.output).toMatch(reason)
      for (const name of names) expect(changes(run)[name] ?? 0).toBe(0)
    },
  )

  it('status.yaml reports foreign hosts', async () => {
    const run = await play(inventoryOf(['server-1'], ['agent-1', ...names]), 'status')
    for (const reason of Object.values(refusalsByHost)) expect(run.output).toMatch(reason)
  })

  it('the refused runs have not changed any host', async () => {
    expect(await fingerprints(hosts)).toEqual(before)
  })

  // patch.yaml would download package lists. slow/roles/operations.test.ts runs it with a local repository.
  const offlinePlaybooks = isSlow ? playbooks.filter((name) => name !== 'patch') : ['addons', 'apply']

  it.each(offlinePlaybooks)(
    '%s.yaml accepts the hosts of this cluster, and an empty one',
    async (playbook) => {
      if (playbook === playbooks[0]) await lab.fresh('agent-2')
      const run = await play(
        inventoryOf(['server-1'], ['agent-1', 'agent-2']),
        playbook,
        '--check',
        ...optionsOf('agent-1')[playbook]!,
      )
      const plays = run.events.flatMap((event) => (event.type === 'play_started' ? [event.play] : []))
      expect(plays.slice(0, -1)).toContain('Survey the cluster')
      expect(run.output).not.toContain('so it is left alone')
    },
  )

  it('refuses to remove a listed node whose host has since joined another cluster', async () => {
    await lab.fresh('agent-1')
    expect(
      failures(await play(inventoryOf(['server-2'], ['agent-1'], { cluster_context: 'prod' }), 'scale')),
    ).toBe('')
    const fingerprintsAfterMove = await fingerprints(['agent-1'])
    const reason = { 'agent-1': /agent-1 belongs to another cluster/ }
    expectNoChanges(await expectRefusal(inventoryOf(['server-1'], ['agent-1']), 'remove-node', reason))
    expectNoChanges(
      await expectRefusal(
        inventoryOf(['server-1'], ['agent-1'], { cluster_pool_sizes: { agent: 0 } }),
        'scale',
        reason,
      ),
    )
    expect(await fingerprints(['agent-1'])).toEqual(fingerprintsAfterMove)
  })

  it('reset.yaml refuses a node of a cluster without a server in the inventory', async () => {
    const run = await play(inventoryOf(['server-1'], ['agent-1']), 'reset', '-e', 'confirm=tsplay-lab')
    expect(failures(run)).toContain('agent-1: a node of another cluster responds at this address')
    expectNoChanges(run)
  })

  it('reset.yaml lists each cluster before asking for confirmation, then wipes them all', async () => {
    const inventory = inventoryOf(['server-1', 'server-2'], ['agent-1', 'agent-2'])
    const unconfirmed = await play(inventory, 'reset', '-e', 'confirm=yes')
    expect(unconfirmed.output).toMatch(
      /2 different clusters.*CA \w{12}: server-1.*CA \w{12}: server-2, agent-1.*no cluster: agent-2/s,
    )
    expectNoChanges(unconfirmed)
    expect(failures(await play(inventory, 'reset', '-e', 'confirm=tsplay-lab'))).toBe('')
    for (const name of ['server-1', 'server-2'])
      expect((await k3s.sh(name, 'ls /var/lib/rancher/k3s/server')).code).not.toBe(0)
  })
})

// No real cluster is needed: the check only reads files and runs before any kubeadm step.
describe('with kubeadm', () => {
  const refusalsByHost = {
    'server-2': /server-2 belongs to another cluster, so it is left alone/,
    'server-3': /server-3 has k3s, but the inventory is for kubeadm, so it is left alone/,
    'agent-2': /the kubeadm of agent-2 cannot be read, so it is left alone/,
  }
  const names = Object.keys(refusalsByHost)
  const vars = {
    distribution: 'kubeadm',
    kubeadm_version: 'v1.34.3',
    k3s_version: undefined,
    airgap_dir: undefined,
    token: undefined,
  }
  const kubeadmPlaybooks = playbooks.filter((name) => !k3sOnlyPlaybooks.includes(name))

  beforeAll(async () => {
    await Promise.all(hosts.map((name) => lab.fresh(name)))
    for (const [name, ca] of [
      ['server-1', 'ours'],
      ['agent-1', 'ours'],
      ['server-2', 'theirs'],
      ['agent-2'],
    ]) {
      k3s.write(name!, '/etc/kubernetes/kubelet.conf', 'server: https://192.0.2.1:6443\n')
      if (ca) k3s.write(name!, '/etc/kubernetes/pki/ca.crt', pem(ca))
    }
    await k3s.install('server-3', 'server', '')
  })

  it.each(kubeadmPlaybooks)('%s.yaml refuses a foreign or unreadable server', async (playbook) => {
    expectNoChanges(
      await expectRefusal(
        inventoryOf(['server-1', ...names], ['agent-1', 'successor'], vars),
        playbook,
        refusalsByHost,
      ),
    )
  })
})
