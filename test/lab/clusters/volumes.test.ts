import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { pathOf } from '../../../roles/lib/volumes/provisioned.js'
import { oneLine } from '../../real/driver/program.js'
import { LossyCluster } from '../../real/losses/cluster.js'
import { traces } from '../../real/volumes/ledger.js'
import { atMoment, moments } from '../../real/volumes/watch.js'
import { provisionedVolume } from '../../support/volumes/provisioned.js'
import { describeTree, makeTree } from '../../support/volumes/tree.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

// The commands on volumes, over SSH. The stand-in runs no pod on them. The tests build on each other.
const cluster = new LossyCluster(openLab(ourLabDir()), { root, program })
const volume = provisionedVolume('shop/orders', 'agent-2', { type: 'hostPath' })
const path = pathOf(volume)!
const machines = ['server-1', 'server-2', 'agent-1', 'agent-2']
let [tree, backup] = ['', '']

const run = async (line: string, exitCode = 0) =>
  oneLine((await cluster.tsplay(line.split(' '), { exitCodes: [exitCode] })).output)

const backUp = async (options = '', exitCode = 0) =>
  /(\/\S+\d{6}Z(-\d)?)/.exec(await run(`backup${options}`, exitCode))![1]!

async function expectVolumeOn(host: string) {
  const { spec } = JSON.parse(await cluster.kubectl('get pv pvc-orders -o json'))
  expect(spec).toEqual(provisionedVolume('shop/orders', host, { type: 'hostPath' }).spec)
  expect(cluster.hosts.filter((each) => existsSync(cluster.pathOn(each, path)))).toEqual([host])
  expect(await cluster.sh(host, `cd ${path} && ${describeTree}`)).toBe(tree)
  expect(await traces(cluster)).toBe('')
}

beforeAll(async () => {
  cluster.describe(['server-1'], ['agent-1', 'agent-2'])
  await cluster.reinstall(machines)
  await cluster.play('cluster')
  await cluster.kubectl(`apply -f - <<'END'\n${JSON.stringify(volume)}\nEND`)
  await cluster.sh('agent-2', `mkdir -p ${path} && cd ${path} && ${makeTree}`)
  tree = await cluster.sh('agent-2', `cd ${path} && ${describeTree}`)
})

afterAll(() => cluster.reinstall(machines))

it('a backup has the volume in files that only their owner can read', async () => {
  backup = await backUp()
  const files = readdirSync(join(backup, 'volumes'), { recursive: true, encoding: 'utf8' })
  expect(files.sort().join(' ')).toMatch(/SHA256SUMS.*changes.tar.*copy.json.*files.tar.*names/)
  expect(files.filter((file) => statSync(join(backup, 'volumes', file)).mode & 0o077)).toEqual([])
  await expectVolumeOn('agent-2')
})

it('keeps the last copy of a volume that newer backups lack', async () => {
  await backUp(' --no-volumes')
  await cluster.sh('agent-2', `mv ${path} ${path}.away`)
  expect(await run('backup --keep-backups 1', 2)).toMatch(
    /kept, because it has the last copy of shop\/orders.*lacks shop\/orders: agent-2 has no directory/,
  )
  await cluster.sh('agent-2', `mv ${path}.away ${path}`)
  expect(await run('backups')).toMatch(
    /VOLUMES \S+ \S+ \S+ \S+ \d+ MiB none; lacks shop\/orders \S+ \S+ \S+ \S+ \d+ MiB shop\/orders $/,
  )
})

it('refuses a move that no node can take, with the reason for each', async () => {
  await cluster.kubectl('cordon server-1')
  await cluster.sh('agent-1', `mkdir -p ${path}/other`)
  expect(await run('remove-node agent-2 --yes', 2)).toMatch(
    /agent-1 has a directory .*server-1 is cordoned.*--discard-volume shop\/orders/,
  )
  await cluster.kubectl('uncordon server-1')
  await cluster.sh('agent-1', `rm -r ${path}`)
})

it('undoes a killed move', async () => {
  expect(
    await atMoment(cluster, 'remove-node agent-2 --yes', moments.stop, (kill) => kill('SIGKILL')),
  ).toBeNull()
  expect(await run('status --strict', 2)).toContain('a move or a restore of volumes is unfinished')
  await run('apply --yes')
  await expectVolumeOn('agent-2')
})

it('moves the volume in a rejoin, and a restore of the older datastore finds it', async () => {
  expect(await run('reset agent-2 --rejoin --yes')).toContain(
    'shop/orders (1 MiB): moves from agent-2 to agent-1',
  )
  await expectVolumeOn('agent-1')
  const restore = `restore ${backup} --${cluster.confirmation}`
  await cluster.sh('server-1', `mkdir -p ${path}/other`)
  expect(await run(restore, 2)).toMatch(/server-1 and agent-1 each have a directory/)
  await cluster.sh('server-1', `rm -r ${path}`)
  expect(await run(restore)).toContain('shop/orders: found on agent-1')
  await expectVolumeOn('agent-1')
})

it('keeps the path of a reinstalled host reserved until the volume is restored', async () => {
  await cluster.reinstall(['agent-1'])
  expect(await run('apply --yes', 2)).toMatch(/--discard-volume shop\/orders.*restore \S+ --volumes missing/)
  await run('apply --yes --discard-volume shop/orders')
  expect(statSync(cluster.pathOn('agent-1', path)).isFile()).toBe(true)
  await run(`restore ${backup} --volumes missing`)
  await expectVolumeOn('agent-1')
})

it('restores the volume with the cluster, on a new server and a new agent', async () => {
  const older = backup
  backup = await backUp()
  await cluster.reinstall(machines)
  cluster.setGroups(['server-2'], ['agent-2'])
  expect(await run(`restore ${backup} --check`)).toMatch(/create volume shop\/orders.*join agent-2/)
  expect(await run(`restore ${backup}`)).toContain('shop/orders: restored on agent-2')
  await expectVolumeOn('agent-2')

  writeFileSync(join(older, 'volumes/shop/orders/names'), 'd .\0')
  expect(await run(`restore ${older} --volumes shop/orders --discard-volumes`, 2)).toContain(
    'names is damaged',
  )
  await expectVolumeOn('agent-2')
})
