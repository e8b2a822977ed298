import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, playWatched, readInventory, root, writeInventory } from '../../lab/roles/play.js'
import { diagnosed, follow, healthy, type Patient } from '../../real/shared/advice.js'
import * as broken from '../../real/shared/broken.js'

const lab = openLab(ourLabDir())
const inventory = readInventory(lab)
const { server, agent } = inventory.k3s_cluster.children
delete agent.hosts['agent-2']
const hosts = Object.keys({ ...server.hosts, ...agent.hosts })

/** The playbook and the variables of each command that has run. */
const commands: string[][] = []

async function expectExit(code: number, playbook: string, words: string[]): Promise<string> {
  commands.push([playbook, ...words.map((word) => word.split('=')[0]!)])
  const played = await play(
    cluster.inventory,
    playbook,
    ...words.flatMap((word) => (word.startsWith('-') ? word : ['-e', word])),
  )
  assert.equal(played.code, code, failures(played))
  return played.output
}

const cluster: Patient = {
  lab,
  hosts,
  dir: lab.dir,
  inventory: writeInventory(lab, 'broken', inventory),
  vars: inventory.k3s_cluster.vars,
  set(vars) {
    Object.assign(inventory.k3s_cluster.vars, vars)
    writeInventory(lab, 'broken', inventory)
  },
  play: (playbook, ...words) => expectExit(0, playbook, words),
  expectFailure: (playbook, ...words) => expectExit(2, playbook, words),
  async sh(host, script) {
    const { code, text } = await k3sHosts(lab).sh(host, script)
    assert.equal(code, 0, text)
    return text.trim()
  },
  kubectl: (words) => cluster.sh('server-1', `k3s kubectl ${words}`),
}
const onServers = (script: string) =>
  Promise.all(Object.keys(server.hosts).map((host) => cluster.sh(host, script)))
const resetHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

beforeAll(async () => {
  await resetHosts()
  await cluster.play('cluster')
})
afterAll(resetHosts)

it('a full disk, and one without inodes', () => broken.fullDisk(cluster))

it('a node that was cordoned by hand', () => broken.cordoned(cluster))

it('a blocked port', () => broken.blockedPort(cluster))

it('an inventory with an older release', () => broken.oldInventory(cluster))

it('two stopped members of three', () => broken.lostQuorum(cluster))

it('a server that crashes', () => broken.crashingApi(cluster))

it('expired certificates on all servers', () => broken.expiredCertificates(cluster))

it.each(['upgrade', 'reboot'])('a node that an interrupted %s left cordoned', async (operation) => {
  await cluster.kubectl(`cordon agent-1 && k3s kubectl label node agent-1 tsplay.dev/cordoned=${operation}`)
  await follow(cluster, (await diagnosed(cluster, 'cordoned')).steps)
  await healthy(cluster)
})

// The lab has the machine's clock, so wrappers stand for the wrong time and for its repair.
it('a wrong clock', async () => {
  await cluster.sh(
    'agent-1',
    `cd /usr/local/bin
printf '#!/bin/sh\\nexec /usr/bin/date -d "+1 hour" "$@"\\n' >date
printf '#!/bin/sh\\n[ "$*" = "set-ntp true" ] && rm /usr/local/bin/date "$0"\\n' >timedatectl
chmod 755 date timedatectl`,
  )
  const { evidence, steps } = await diagnosed(cluster, 'clock')
  expect(evidence).toEqual([expect.stringMatching(/^agent-1 is 3[56]\d\d s ahead of this machine$/)])
  await follow(cluster, steps)
  await healthy(cluster)
})

it('a server that gets its old address back', async () => {
  const [old] = await broken.readdress(cluster, 'server-3', 99)
  await follow(cluster, (await diagnosed(cluster, 'address')).steps, async (text) => {
    expect(text).toContain(`Give the host ${old} again`)
    await broken.readdress(cluster, 'server-3', Number(old!.split('.')[3]))
  })
  await healthy(cluster)
})

it('a host whose directories for temporary files are full too', () => broken.fullTmp(cluster))

it('a backup and an upgrade check the space first', async () => {
  const data = '/var/lib/rancher/k3s'
  const [, next] = lab.releases
  await cluster.sh(
    'server-2',
    `set -e; systemctl stop k3s; mount -t tmpfs -o size=12m small /mnt; cp -a ${data}/. /mnt; mount --bind /mnt ${data}; systemctl start k3s`,
  )
  await healthy(cluster)
  const refusal = /not enough disk space: \/var\/lib\/rancher\/k3s has \d+ MiB free/
  expect(await cluster.expectFailure('backup', `backup_dir=${lab.dir}/broken-refused`)).toMatch(refusal)
  cluster.set({ k3s_version: next, airgap_dir: join(lab.dir, 'k3s', next!) })
  expect(await cluster.expectFailure('upgrade')).toMatch(refusal)
  expect(await cluster.kubectl('get nodes')).not.toContain(next)
  await cluster.sh('server-2', 'mount -o remount,size=4g /mnt')
  await follow(cluster, (await diagnosed(cluster, 'release')).steps)
  await healthy(cluster)
})

it('a backup restores, and the certificates show, with all servers stopped', async () => {
  const backups = join(lab.dir, `broken-${Date.now()}`)
  await cluster.play('backup', `backup_dir=${backups}`)
  await onServers('systemctl stop k3s')
  await cluster.play('certificates')
  const folder = join(backups, 'tsplay-lab')
  await cluster.play('restore', `backup=${join(folder, readdirSync(folder)[0]!)}`, 'confirm=tsplay-lab')
  await healthy(cluster)
})

it('an interrupted restore is repeated, and nothing starts the servers with the old data', async () => {
  const backups = join(lab.dir, `interrupted-${Date.now()}`)
  await cluster.play('backup', `backup_dir=${backups}`)
  const folder = join(backups, 'tsplay-lab')
  const words = [`backup=${join(folder, readdirSync(folder)[0]!)}`, 'confirm=tsplay-lab']
  const interruption = new AbortController()
  const { signal } = interruption
  await playWatched(
    cluster.inventory,
    'restore',
    words.flatMap((word) => ['-e', word]),
    {
      stop: signal,
      abort: signal,
      onEvent(event) {
        if (event.type === 'host_finished' && event.task.name === 'Record that the data is restored')
          interruption.abort()
      },
    },
  )
  for (const playbook of ['start', 'cluster'])
    expect(await cluster.expectFailure(playbook)).toContain('could form a second cluster')
  expect(await cluster.sh('server-2', 'systemctl show -P ActiveState k3s')).toBe('inactive')
  await follow(cluster, (await diagnosed(cluster, 'restore')).steps, () => cluster.play('restore', ...words))
  await healthy(cluster)
})

it('an agent that is lost for good', async () => {
  await lab.cut('agent-1')
  await expect.poll(() => cluster.kubectl('get node agent-1'), { timeout: 60_000 }).toContain('NotReady')
  await cluster.play('remove-node', 'node=agent-1', '--timeout=2')
  await lab.fresh('agent-1')
  await cluster.play('scale')
  await healthy(cluster)
})

it('a server that keeps its new address', async () => {
  const old = k3sHosts(lab).address('server-3')
  try {
    await broken.changedAddress(cluster)
  } finally {
    await broken.readdress(cluster, 'server-3', Number(old.split('.')[3]))
  }
})

it('two lost servers of three; then a reset with the API down', async () => {
  await Promise.all(['server-2', 'server-3'].map((host) => lab.cut(host)))
  const file = join(lab.dir, 'status.json')
  await expectExit(4, 'status', [`status_file=${file}`, '--timeout=2'])
  const [{ cause, steps, otherwise }] = JSON.parse(readFileSync(file, 'utf8')).diagnoses
  expect([cause, steps[0].text]).toEqual(['quorum', expect.stringMatching(/^Boot server-2, server-3/)])
  await follow(cluster, otherwise, () => {})
  server.hosts = { 'server-1': server.hosts['server-1']! }
  cluster.set({})
  await healthy(cluster)
  await onServers('systemctl stop k3s')
  await cluster.play('reset', 'confirm=tsplay-lab')
})

const variablesOf = (words: string): string[] =>
  (words.match(/(?<= --)[a-z-]+/g) ?? []).map((flag) => flag.replaceAll('-', '_'))

it('these cases have run the commands of docs/troubleshoot.md', () => {
  const page = readFileSync(join(root, 'docs/troubleshoot.md'), 'utf8')
  const repairs = page.slice(0, page.indexOf('## tsplay cannot connect'))
  const documented = [...repairs.matchAll(/(?:`|^ *)tsplay ([a-z-]+)([^`\n]*)/gm)]
    .map(([, playbook, words]) => [playbook!, ...variablesOf(words!)])
    // The page names apply only to explain `tsplay cluster`.
    .filter(([playbook]) => playbook !== 'apply')
  const missing = documented.filter(
    (words) => !commands.some((run) => words.every((word) => run.includes(word))),
  )
  // These need etcd and containers. The steps `spaceAlarm` and `verify` run them on real clusters.
  expect(new Set(missing.map(String))).toEqual(new Set(['backup,defragment', 'verify']))
})
