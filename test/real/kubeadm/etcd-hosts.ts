import assert from 'node:assert/strict'
import { join } from 'node:path'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { arch } from '../../lab/kubeadm/images.js'
import { etcdTag } from '../../lab/kubeadm/releases.js'
import { runOrThrow } from '../../lab/run.js'
import { readStored } from '../../support/stored.js'
import type { Cluster } from '../driver/cluster.js'
import { tsplayApply } from '../shared/apply.js'
import { latestBackup } from '../shared/backups.js'
import { readPlan, stepsIn } from '../shared/plan.js'
import { readStatus } from '../shared/status.js'
import { check, create, reset } from './daily.js'
import { serve } from './repository.js'

const release = `v${etcdTag.split('-')[0]}`
const [first, later] = [
  ['agent-2', 'agent-3', 'agent-4'],
  ['agent-3', 'agent-4', 'agent-5'],
]
const folderOf = (cluster: Cluster) => join(cluster.dir, 'etcd', release)

function setEtcd(cluster: Cluster, hosts: readonly string[], vars: object = {}): void {
  const args = { 'heartbeat-interval': 200, 'election-timeout': 2000 }
  cluster.setEtcd(hosts, {
    kubeadm_etcd_version: release,
    kubeadm_etcd_args: args,
    airgap_dir: folderOf(cluster),
    ...vars,
  })
}

/** Packs the programs of the lab's etcd image as etcd's releases are packed. */
async function packRelease(cluster: Cluster): Promise<void> {
  const name = `etcd-${release}-linux-${arch}`
  const script = `mkdir -p "$1/${name}" && cd "$1"
tar -xOf "$2" "$(tar -tf "$2" | tail -n 1)" | tar -x -C ${name} --strip-components=4 ./usr/local/bin
tar -c ${name} | gzip -1 >${name}.tar.gz && sha256sum ${name}.tar.gz >SHA256SUMS`
  const image = join(String(cluster.vars.airgap_dir), String(cluster.vars.kubeadm_version), arch, 'etcd.tar')
  await runOrThrow('sh', ['-ec', script, 'sh', folderOf(cluster), image])
}

/** Asserts that exactly these hosts vote, that each has the Secret, and that the API server knows them. */
async function expectMembers(cluster: Cluster, hosts: readonly string[]): Promise<void> {
  const lines = (await cluster.sh(hosts[0]!, '/opt/tsplay-etcd/etcdctl member list')).split('\n')
  assert.deepEqual(lines.map((line) => line.replace(/^\w+, started, (\S+), .*false$/, '$1')).sort(), hosts)
  const read = '/opt/tsplay-etcd/etcdctl get --consistency=s --keys-only /registry/secrets/default/canary'
  for (const key of await cluster.onAll(read, [...hosts])) assert.match(key, /canary/)
  const endpoints = hosts.map((host) => `https://${cluster.addressOf(host)}:2379`).sort()
  assert.ok(
    (await cluster.sh('server-1', 'pgrep -a kube-apiserver')).includes(`--etcd-servers=${endpoints} `),
  )
}

/** Creates a cluster with three etcd hosts. Only a server with its certificate reaches them. */
export async function etcdCreate(cluster: Cluster): Promise<void> {
  await packRelease(cluster)
  setEtcd(cluster, first)
  await cluster.refuses(['wrong-setting', 'etcd.local', 'kubeadm_etcd_args'], 'cluster')
  cluster.set({
    kubeadm_cluster_config: { ...(cluster.vars.kubeadm_cluster_config as object), etcd: undefined },
  })
  await cluster.play('preflight')
  await check(cluster)
  await create(cluster)
  await expectMembers(cluster, first)
  const request = `curl -sk -m 3 -o /dev/null https://${cluster.addressOf(first[0]!)}:2379/version; echo $?`
  assert.match(await cluster.sh('server-1', request), /^(35|55|56)$/)
  assert.equal(await cluster.sh('agent-1', request), '28')
  assert.equal(await cluster.sh('server-1', 'pgrep -x etcd || true'), '')
}

/** Without a version in the inventory, the members keep theirs. */
export async function etcdKept(cluster: Cluster): Promise<void> {
  setEtcd(cluster, first, { kubeadm_etcd_version: undefined })
  await cluster.changesNothing('cluster')
  assert.match((await readStatus(cluster)).warnings.join(), /kubeadm_etcd_version/)
}

/** Cuts a member off, and replaces it with another host, which downloads etcd. */
export async function etcdReplace(cluster: Cluster): Promise<void> {
  await cluster.lab.cut('agent-2')
  const { etcd, problems } = await readStatus(cluster)
  assert.deepEqual([etcd?.voting, etcd?.members], [2, 3])
  assert.ok(problems.includes('agent-2: unreachable'), problems.join('\n'))
  await cluster.refuses(['member-down', 'agent-2'], 'reboot', 'with_etcd=true', '--limit=agent-3')
  await cluster.refuses(['needs-host', 'agent-2'], 'preflight')
  const { url, close } = await serve(cluster, folderOf(cluster))
  try {
    setEtcd(cluster, later, { airgap_dir: null, kubeadm_etcd_mirror: url })
    const { steps } = await readPlan(cluster, 'cluster')
    // The name of a leaving member is followed by its address.
    assert.deepEqual(
      steps.slice(0, 2).map(({ action, nodes, note }) => [action, nodes.join().split(' ')[0], note]),
      [
        ['leave', 'agent-2', 'etcd'],
        ['join', 'agent-5', 'etcd'],
      ],
    )
    await cluster.refuses(['stale-plan', 'agent-2'], 'cluster', '{"tsplay_approved":[]}')
    await tsplayApply(cluster, '--yes')
  } finally {
    close()
  }
  setEtcd(cluster, later)
  await expectMembers(cluster, later)
}

/** A member with the record of an interrupted run is not rebooted again. */
export async function etcdRebooted(cluster: Cluster): Promise<void> {
  const [host, file] = ['agent-3', '/etc/tsplay-etcd/rebooted']
  const BOOT = await cluster.sh(host, 'cat /proc/sys/kernel/random/boot_id')
  k3sHosts(cluster.lab).write(host, file, readStored('etcd-rebooted', { BOOT }))
  const plan = await readPlan(cluster, 'reboot', 'with_etcd=true', `--limit=${host}`)
  assert.deepEqual(stepsIn(plan, 'wait', 'reboot'), [`wait ${host}`])
  await cluster.sh(host, `rm ${file}`)
}

/** Reboots the members one after another. */
export async function etcdReboot(cluster: Cluster): Promise<void> {
  const script = 'date +%s -d "$(systemctl show -P ActiveEnterTimestamp tsplay-etcd)"'
  const began = Date.now() / 1000
  await cluster.play('reboot', 'with_etcd=true', '--limit=etcd')
  const times = [began, ...(await cluster.onAll(script, later)).map(Number)]
  assert.deepEqual(
    times,
    [...new Set(times)].sort((a, b) => a - b),
  )
  await expectMembers(cluster, later)
}

/** Repairs a reinstalled host and a lost quorum, and undoes a wrong flag. */
export async function etcdRepair(cluster: Cluster): Promise<void> {
  await cluster.lab.fresh('agent-3')
  await cluster.play('cluster')
  await cluster.onAll('systemctl stop tsplay-etcd', ['agent-4', 'agent-5'])
  await cluster.play('cluster')
  assert.match(
    await cluster.expectFailure('cluster', JSON.stringify({ kubeadm_etcd_args: { wrong: 1 } })),
    /previous settings were restored/,
  )
  await cluster.play('cluster')
  const ca = '/etc/tsplay-etcd/pki/ca.crt'
  await cluster.sh('agent-4', `mv ${ca} ${ca}.own && cp /etc/tsplay-etcd/pki/member.crt ${ca}`)
  await cluster.refuses(['foreign', 'agent-4'], 'backup', 'defragment=true')
  await cluster.sh('agent-4', `mv ${ca}.own ${ca}`)
  await cluster.play('backup', 'defragment=true')
  await expectMembers(cluster, later)
}

/** Checks that the members serve later certificates after a renewal, and that the server has one too. */
export async function etcdRenew(cluster: Cluster): Promise<void> {
  const served =
    'openssl s_client -connect 127.0.0.1:2379 </dev/null 2>/dev/null | openssl x509 -noout -enddate'
  const ends = async () =>
    [
      ...(await cluster.onAll(served, later)),
      await cluster.sh(
        'server-1',
        'openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver-etcd-client.crt',
      ),
    ].map((line) => Date.parse(line.split('=')[1]!))
  const before = await ends()
  assert.match(
    await cluster.expectFailure('certificates', 'min_days=400'),
    /agent-5 \/etc\/tsplay-etcd\/pki\/member\.crt/,
  )
  await cluster.play('certificates', 'rotate=true')
  for (const [at, end] of (await ends()).entries()) assert.ok(end > before[at]!, `certificate ${at}`)
}

/** Loses all etcd hosts. cluster.yaml must not give the nodes an empty etcd, and a restore rebuilds it. */
export async function etcdLost(cluster: Cluster): Promise<void> {
  await Promise.all(later.map((host) => cluster.lab.fresh(host)))
  await cluster.refuses(['etcd', 'restore'], 'cluster')
  await cluster.play('restore', `backup=${latestBackup(cluster)}`, `confirm=${cluster.vars.cluster_context}`)
  await expectMembers(cluster, later)
}

/** Joins a second server, which the firewalls of the etcd hosts must admit. */
export async function etcdServer(cluster: Cluster): Promise<void> {
  await cluster.lab.fresh('agent-2')
  cluster.setGroups([...cluster.servers, 'agent-2'], cluster.agents)
  await cluster.play('scale')
  await cluster.kubectl(
    'get secret canary --server=https://127.0.0.1:6443 --tls-server-name=kubernetes',
    'agent-2',
  )
}

export async function etcdReset(cluster: Cluster): Promise<void> {
  await cluster.refuses(['limit', 'server-1'], 'reset', cluster.confirmation, '--limit=etcd')
  await reset(cluster)
  const leftovers = `find /etc /opt /run /var/lib -xdev -name '*etcd*' ! -path '/run/systemd/*'; pgrep -x etcd; ufw status | grep 2379; exit 0`
  assert.equal((await cluster.onAll(leftovers, later)).join(''), '')
}
