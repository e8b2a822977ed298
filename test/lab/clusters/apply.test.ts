import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isSlow } from '../../slow.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import {
  failures,
  type PlayResult,
  play,
  playWatched,
  type RunHooks,
  readInventory,
  writeInventory,
} from '../roles/play.js'
import { waitFor } from '../run.js'

const lab = openLab(ourLabDir())
const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
const kubectl = (words: string) => sh('server-1', `k3s kubectl ${words}`)
const nodes = async () => (await kubectl('get nodes -o jsonpath={.items[*].metadata.name}')).split(' ').sort()
const isInstalled = async (host: string) => (await sh(host, 'ls /usr/local/bin')).includes('k3s')
const resetHosts = () =>
  Promise.all(lab.hosts.filter(({ kind }) => kind !== 'busybox').map(({ name }) => lab.fresh(name)))

const inventory = readInventory(lab)
const { vars, children } = inventory.k3s_cluster
const lines = { ...children.server.hosts, ...children.agent.hosts }
const save = () => writeInventory(lab, 'apply', inventory)

function setHosts(servers: string[], agents: string[]): void {
  children.server.hosts = Object.fromEntries(servers.map((name) => [name, lines[name]!]))
  children.agent.hosts = Object.fromEntries(agents.map((name) => [name, lines[name]!]))
}

const attempt = (args: string[] = [], hooks: RunHooks = {}) => playWatched(save(), 'apply', args, hooks)

function planOf({ events }: PlayResult): string {
  const { summaries = [] } = events.find((event) => event.type === 'run_finished')!
  return summaries.flatMap((summary) => summary.lines).join('\n')
}

/** Applies the inventory, and returns the plan. */
async function apply(...args: string[]): Promise<string> {
  const played = await attempt(['--yes', ...args])
  expect(failures(played)).toBe('')
  return planOf(played)
}

/** Without a terminal, a question would end with exit code 3. */
async function expectEmptyPlan(...args: string[]): Promise<void> {
  const played = await attempt(args)
  expect([played.code, planOf(played)]).toEqual([0, expect.stringMatching(/^No changes\.$/m)])
}

beforeAll(async () => {
  await resetHosts()
  setHosts(['server-1'], ['agent-1', 'agent-2'])
})
afterAll(resetHosts)

describe('the question', () => {
  it('without a terminal, prints the plan and changes nothing', async () => {
    const played = await attempt()
    expect([played.code, planOf(played)]).toEqual([
      3,
      expect.stringContaining('create the cluster on server-1'),
    ])
    expect(played.output).toContain('add --yes')
    expect(await isInstalled('server-1')).toBe(false)
  })

  it('is asked once, and not for an empty plan', async () => {
    let questions = 0
    const answer = () => (++questions === 1 ? 'yes' : 'no')
    expect(failures(await attempt([], { answer }))).toBe('')
    expect(await nodes()).toEqual(['agent-1', 'agent-2', 'server-1'])
    expect((await attempt([], { answer })).code).toBe(0)
    expect(questions).toBe(1)
  })

  const hasLabel = async () => (await kubectl('get nodes --show-labels')).includes('rack=r1')

  it.each([
    ['another answer than yes', () => 'y', 'the answer was not yes'],
    [
      'a cluster that changes meanwhile',
      () => kubectl('label node agent-1 rack=r2').then(() => 'yes'),
      'the plan has changed',
    ],
    [
      'an inventory that changes meanwhile',
      () => {
        appendFileSync(save(), '# edited\n')
        return 'yes'
      },
      'apply.yaml has changed',
    ],
  ])('stops at %s', async (_title, answer, message) => {
    vars.cluster_node_labels = { rack: 'r1' }
    const { code, output } = await attempt([], { answer })
    expect([code, output.slice(-300)]).toEqual([3, expect.stringContaining(message)])
    expect(await hasLabel()).toBe(false)
  })

  it('is followed by the lock of every host, also of one without changes', async () => {
    const answer = async () => {
      await sh('agent-2', 'systemd-run --unit=holder flock /run/.tsplay.lock sleep 100; sleep 0.3')
      return 'yes'
    }
    const { code } = await attempt(['--lock-wait', '1'], { answer })
    await sh('agent-2', 'systemctl stop holder')
    expect([code, await hasLabel()]).toEqual([5, false])
  })
})

describe('lines that are deleted', () => {
  const map = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
  const marks = () => kubectl('get node agent-1 -o jsonpath={.metadata.labels}{.spec.taints}')
  const maps = async () => (await kubectl('get configmaps -o name')).match(/(listed|extra|theirs)$/gm)?.sort()
  const file = join(lab.dir, 'extra.yaml')

  it('cluster.yaml names them', async () => {
    writeFileSync(file, JSON.stringify(map('extra')))
    const added = {
      cluster_node_taints: ['slow=true:PreferNoSchedule'],
      cluster_manifests: [map('listed')],
      cluster_namespaces: { shop: {} },
      extra_manifests: [file],
    }
    Object.assign(vars, added)
    expect(await apply()).toContain('create ConfigMap default/listed')
    await kubectl('label node agent-1 theirs=yes; k3s kubectl taint node agent-1 theirs=yes:PreferNoSchedule')
    await sh('server-1', `echo '${JSON.stringify(map('theirs'))}' | k3s kubectl apply -f -`)
    await expect.poll(maps, { timeout: 20_000 }).toEqual(['extra', 'listed', 'theirs'])
    for (const name of [...Object.keys(added), 'cluster_node_labels']) delete vars[name]
    const played = await play(save(), 'cluster')
    expect(failures(played)).toBe('')
    for (const name of [
      'label rack, taint slow=true:PreferNoSchedule',
      'ConfigMap default/listed',
      'manifest extra.yaml',
      'Namespace shop',
    ])
      expect(played.output).toMatch(new RegExp(`inventory: ${name}|${name} is no longer requested`))
    expect(await marks()).toMatch(/"rack".*"slow"/)
    expect(await maps()).toEqual(['extra', 'listed', 'theirs'])
  })

  it("apply removes them, but not others' marks and objects, and no data", async () => {
    expect(await apply()).toMatch(
      /delete ConfigMap default\/listed.*label rack: r1 → \(not set\).*Namespace shop .*discard.sources.namespace\/shop/s,
    )
    expect((await marks()).match(/rack|slow|theirs/g)).toEqual(['theirs', 'theirs'])
    expect(await maps()).toEqual(['theirs'])
    expect(await sh('server-1', 'ls /var/lib/rancher/k3s/server/manifests')).not.toContain('extra')
    expect(await kubectl('get namespace shop -o name')).toBe('namespace/shop')
  })

  it('apply deletes nothing that its plan missed because the API was down', async () => {
    await sh('server-1', 'systemctl stop k3s')
    expect(failures(await attempt(['--yes', '-e', 'discard_data=true']))).toContain(
      'the approved plan lacks (delete Namespace shop)',
    )
    expect(await kubectl('get namespace shop -o name')).toBe('namespace/shop')
  })

  it('apply deletes data with consent', async () => {
    expect(await apply('-e', 'discard_data=true')).toContain('delete Namespace shop')
    expect(await kubectl('get namespace shop')).toContain('NotFound')
    await expectEmptyPlan()
  })

  it('an object that moves to extra_manifests stays', async () => {
    const uid = () => kubectl('get configmap extra -o jsonpath={.metadata.uid}')
    vars.cluster_manifests = [map('extra')]
    expect(failures(await play(save(), 'addons'))).toBe('')
    const before = await uid()
    Object.assign(vars, { cluster_manifests: [], extra_manifests: [file] })
    expect(failures(await play(save(), 'cluster'))).toBe('')
    expect([await maps(), await uid()]).toEqual([['extra', 'theirs'], before])
  })
})

describe('nodes that left the inventory', () => {
  it('stay with --yes alone, and with --limit', async () => {
    setHosts(['server-1'], [])
    expect(await apply()).toContain(
      'no longer in the inventory: agent-1, agent-2. To remove these nodes, add --prune',
    )
    expect(await apply('--prune', '--limit', 'server')).toContain('run without --limit')
    expect(await nodes()).toEqual(['agent-1', 'agent-2', 'server-1'])
  })

  it('stay if the inventory is for another cluster', async () => {
    const played = await attempt(['--yes', '--prune', '-e', 'cluster_context=staging'])
    expect([played.code, failures(played)]).toEqual([
      2,
      expect.stringContaining('but the inventory is for staging'),
    ])
    expect(await nodes()).toHaveLength(3)
  })

  it('stay after a failure, which counts for no other host', async () => {
    const file = '/var/lib/rancher/k3s/server/manifests/extra.yaml'
    await sh('server-1', `mount --bind ${file} ${file}`)
    delete vars.extra_manifests
    setHosts(['server-1'], ['agent-1'])
    const played = await attempt(['--yes', '--prune'])
    await sh('server-1', `umount ${file}`)
    setHosts(['server-1'], [])
    expect([played.code, failures(played).match(/ on [\w-]+: /g)]).toEqual([2, [' on server-1: ']])
    expect(played.output).toContain('a host has failed, so no node leaves')
    expect([(await nodes()).length, await isInstalled('agent-2')]).toEqual([3, true])
  })

  it('leave with --prune and are wiped, unless tsplay did not join them', async () => {
    await kubectl('annotate node agent-1 tsplay.dev/record-')
    expect(await apply('--prune')).toMatch(
      /remove agent-2 from the cluster.*uninstall k3s on agent-2.*did not join or adopt them: agent-1/s,
    )
    expect(await nodes()).toEqual(['agent-1', 'server-1'])
    expect([await isInstalled('agent-1'), await isInstalled('agent-2')]).toEqual([true, false])
  })
})

if (isSlow)
  describe('pools and servers', () => {
    const isDown = (name: string) =>
      waitFor(async () => (await kubectl(`get node ${name}`)).includes('NotReady'), 60_000)

    it('a pool grows and shrinks without --prune', async () => {
      setHosts(['server-1'], ['agent-1', 'agent-2'])
      await apply()
      vars.cluster_pool_sizes = { agent: 1 }
      expect(await apply()).toContain('remove agent-2 from the cluster')
      expect([await nodes(), await isInstalled('agent-2')]).toEqual([['agent-1', 'server-1'], false])
      await expectEmptyPlan()
      delete vars.cluster_pool_sizes
    })

    it('a node with a volume needs consent', async () => {
      const nodeAffinity = {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['agent-1'] }] },
          ],
        },
      }
      const volume = {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: 'data' },
        spec: { local: { path: '/srv' }, nodeAffinity, persistentVolumeReclaimPolicy: 'Retain' },
      }
      await sh('server-1', `echo '${JSON.stringify(volume)}' | k3s kubectl apply -f -`)
      setHosts(['server-1'], ['agent-2'])
      expect(failures(await attempt(['--yes', '--prune']))).toContain('discard_claims')
      expect(await isInstalled('agent-2')).toBe(false)
      await kubectl('delete pv data')
    })

    it('an unreachable host is named, with the way to wipe it', async () => {
      await sh('agent-1', 'systemctl stop ssh.socket ssh.service')
      expect(await apply('--prune')).toMatch(
        /join agent-2.*remove agent-1.*still runs k3s.*reset.yaml --limit agent-1/s,
      )
      expect(await nodes()).toContain('agent-2')
      await lab.fresh('agent-1')
    })

    it('a stopped server leaves before its successor joins, and is wiped', async () => {
      setHosts(['server-1', 'server-2', 'server-3'], ['agent-2'])
      await apply('--prune')
      await sh('server-3', 'systemctl stop k3s')
      await isDown('server-3')
      setHosts(['server-1', 'server-2', 'agent-1'], ['agent-2'])
      vars.k3s_disable = ['traefik']
      expect(await apply('--prune')).toMatch(
        /remove server-3.*restart server-1.*join agent-1.*uninstall k3s on server-3/s,
      )
      expect([await nodes(), await isInstalled('server-3')]).toEqual([
        ['agent-1', 'agent-2', 'server-1', 'server-2'],
        false,
      ])
      await expectEmptyPlan()
    })

    it('the first server is replaced', async () => {
      setHosts(['server-2', 'agent-1', 'server-3'], ['agent-2'])
      expect(await apply('--prune')).toMatch(/join server-3.*remove server-1.*uninstall k3s on server-1/s)
      expect(await isInstalled('server-1')).toBe(false)
      await expectEmptyPlan()
    })
  })
