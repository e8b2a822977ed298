import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { eventually } from '../../real/driver/eventually.js'
import { deadServerAddress, formerExternalAddress } from '../../real/k3s/joins.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import {
  expectStrangerOut,
  refusedRejoins,
  rejoinAgent,
  scaleDownAndUp,
  sourceSettings,
  startStranger,
} from '../../real/network/lists.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const lab = openLab(ourLabDir())
const cluster = new LossyCluster(lab, { root, program })
const { setFaults } = k3sHosts(lab)
const apply = (...words: string[]) => cluster.tsplay(['apply', '--yes', ...words])
const removeAgent = () => cluster.tsplay(['remove-node', 'agent-2', '--yes'])

beforeAll(async () => {
  await lab.fresh('server-3')
  cluster.firewall = 'nftables'
  await cluster.create(['server-1'], ['agent-1', 'agent-2'], sourceSettings(cluster))
  await startStranger(cluster)
})

afterAll(() =>
  Promise.all(['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2'].map((host) => lab.fresh(host))),
)

describe('with a list of sources and no firewall', () => {
  afterEach(() => expectStrangerOut(cluster))

  it('status names the table', async () => {
    expect((await cluster.tsplay(['status'])).stdout).toMatch(/^firewall: .*table tsplay-web on server-1/m)
  })

  it('a pool grows again', () => scaleDownAndUp(cluster))
  it('a node that could not return is not wiped', () => refusedRejoins(cluster))
  it('a node rejoins', () => rejoinAgent(cluster))

  it('a table from before manage_firewall was turned off admits a new node', async () => {
    await removeAgent()
    await apply('-e', JSON.stringify({ manage_firewall: false, firewall_api_from: [] }))
    await cluster.expectData()
  })
})

describe('a new agent', () => {
  it('names a cache that has stalled, and joins if only the first write of its token is lost', async () => {
    await removeAgent()
    setFaults('server-1', { faults: { 'token-cache': { mode: 'stuck' } } })
    await cluster.failsWith(['cache', 'server-1'], 'scale', 'k3s_join_token_wait=1')
    setFaults('server-1', { faults: { 'token-cache': { mode: 'fail' } } })
    await cluster.play('scale', 'k3s_join_token_wait=1')
    setFaults('server-1', {})
    await cluster.expectData()
  })

  it('joins although its first start has ended before it had a Node', async () => {
    await removeAgent()
    setFaults('agent-2', {
      faults: { containerd: { mode: 'fail', message: 'containerd exited: exit status 1' } },
    })
    const certificate = () => cluster.read('agent-2', '/var/lib/rancher/k3s/agent/client-kubelet.crt')
    const hasFailed = () => cluster.sh('agent-2', "journalctl -u k3s-agent | grep -q 'containerd exited'")
    await Promise.all([
      cluster.play('scale', 'k3s_start_timeout=90'),
      eventually(async () => assert.ok(certificate() && (await hasFailed()) === '')).then(() =>
        setFaults('agent-2', {}),
      ),
    ])
    await cluster.expectData()
  })
})

it('a node that registers again loses its former bridge and subnet', async () => {
  const former = 'ip address show cni0; cat /run/flannel/subnet.env'
  await cluster.sh(
    'agent-2',
    'ip address add 10.42.99.1/24 dev cni0; echo FLANNEL_SUBNET=10.42.99.1/24 >>/run/flannel/subnet.env',
  )
  await cluster.kubectl('delete node agent-2')
  await apply()
  expect(await cluster.sh('agent-2', former)).not.toContain('10.42.99')
})

it('flannel forgets the external addresses with their setting', () => formerExternalAddress(cluster))
it('status reports an agent with the address of a server that is gone', () => deadServerAddress(cluster))

it('an upgrade is refused if the new version would ignore the chain of the CA', async () => {
  const [file, release] = ['/var/lib/rancher/k3s/server/tls/server-ca.crt', 'v1.34.12+k3s1']
  const files = join(cluster.dir, 'files')
  cpSync(join(lab.dir, 'k3s', lab.releases[0]!), join(files, release), { recursive: true })
  await cluster.sh(
    'server-1',
    `cp ${file} /run/ca; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=plain -keyout /dev/null >>${file}`,
  )
  await cluster.refuses(
    ['unsupported-change', 'keyCertSign'],
    'upgrade',
    `k3s_version=${release}`,
    `airgap_dir=${files}`,
  )
  await cluster.sh('server-1', `cat /run/ca >${file}`)
})

describe('a killed trial of a list', () => {
  const isRestricted = async () => (await cluster.sh('server-1', 'nft list tables')).includes('tsplay-web')

  async function killInTrial(): Promise<void> {
    // The stand-in has no Leases. The trial waits for the next heartbeat of this one.
    const spec = { renewTime: new Date().toISOString().replace('Z', '000Z') }
    const lease = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name: 'behind-nat' },
      spec,
    }
    await cluster.kubectl(`-n kube-node-lease apply -f - <<'END'\n${JSON.stringify(lease)}\nEND`)
    const words = ['cluster.yaml', '-i', cluster.inventory, '-e', JSON.stringify(sourceSettings(cluster))]
    const run = spawn(process.execPath, [program, ...words], { cwd: cluster.dir, stdio: 'ignore' })
    await expect.poll(isRestricted, { timeout: 120_000 }).toBe(true)
    run.kill('SIGKILL')
    await once(run, 'close')
  }

  it('is reported, and the next run ends it', async () => {
    cluster.set({ firewall_api_from: [] })
    await apply()
    await killInTrial()
    expect((await cluster.status()).findings.map(({ code }) => code)).toEqual(['unfinished'])
    await apply()
    expect(await isRestricted()).toBe(false)
  })

  it('is ended by a timer of the host', async () => {
    await killInTrial()
    await cluster.sh(
      'server-1',
      'systemctl is-active tsplay-api-trial.timer && systemctl start tsplay-api-trial.service',
    )
    expect(await isRestricted()).toBe(false)
  })
})
