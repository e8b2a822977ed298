import assert from 'node:assert/strict'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { gatewayCommand } from '../../../roles/lib/cluster/datastore/etcd-gateway.js'
import { stateOf } from '../../lab/lab.js'
import { filterTraffic } from '../../lab/network.js'
import { labFiles } from '../../lab/paths.js'
import { recordHost } from '../../lab/state.js'
import { openBundle } from '../../support/bundle.js'
import { eventually } from '../driver/eventually.js'
import { diagnosed, follow, healthy, type Patient, serversOf } from './advice.js'

// Each step makes a fault, reads the advice of status.yaml, follows it, and ends with a healthy cluster.

const isKubeadm = ({ vars }: Patient): boolean => vars.distribution === 'kubeadm'
const tls = '/var/lib/rancher/k3s/server/tls'

/** Checks that the bundle has the cause in its findings and in the log of server-1, a log of each host, and no key or token. */
async function bundleShows(cluster: Patient, cause: RegExp): Promise<void> {
  const archive = `${cluster.dir}/bundle.tar.gz`
  await cluster.expectFailure('status', 'strict=true', `bundle=${archive}`)
  const files = openBundle(archive)
  assert.match(files['status.txt']!, cause)
  assert.match(files[`hosts/server-1/logs/${isKubeadm(cluster) ? 'kube-apiserver' : 'k3s'}.log`]!, cause)
  for (const host of cluster.hosts) assert.match(Object.keys(files).join(), new RegExp(`${host}/logs/`))
  const secret = await cluster.sh(
    'server-1',
    isKubeadm(cluster) ? 'sed -n 2p /etc/kubernetes/pki/ca.key' : `sed 's/.*://' ${tls}/../token`,
  )
  assert.ok(!Object.values(files).join().includes(secret.trim()))
}

/** Fills a small file system, because the lab's disk is the machine's. */
export async function fullDisk(cluster: Patient): Promise<void> {
  const faults = {
    disk: 'head -c 2M /dev/zero >/var/log/junk/big',
    inodes: 'for n in $(seq 200); do touch /var/log/junk/$n; done',
  } as const
  await cluster.sh('agent-1', 'mount -t tmpfs -o size=1m,nr_inodes=200 small /var/log')
  for (const cause of ['disk', 'inodes'] as const) {
    await cluster.sh('agent-1', `mkdir /var/log/junk; ${faults[cause]} 2>/dev/null; true`)
    const { hosts, summary, steps } = await diagnosed(cluster, cause)
    assert.deepEqual(hosts, ['agent-1'])
    assert.match(summary, /\/var\/log /)
    assert.match(
      await follow(cluster, steps, () => cluster.sh('agent-1', 'rm -r /var/log/junk')),
      /\/var\/log\/junk/,
    )
  }
  await healthy(cluster)
  await cluster.sh('agent-1', 'umount --lazy /var/log')
}

/** A server that cannot write temporary files still reports its nodes. */
export async function fullTmp(cluster: Patient): Promise<void> {
  const folders = '/tmp /var/tmp /var/log'
  await cluster.sh(
    'server-1',
    `for dir in ${folders}; do mount -t tmpfs -o size=64k small $dir; cat /dev/zero >$dir/big; done 2>/dev/null; true`,
  )
  try {
    assert.deepEqual((await diagnosed(cluster, 'disk')).hosts, ['server-1'])
  } finally {
    await cluster.sh('server-1', `umount --lazy ${folders}`)
  }
}

/** Drops the agent's packets to the API on the lab's bridge. */
export async function blockedPort(cluster: Patient): Promise<void> {
  const { dir, hosts } = cluster.lab
  const { address } = hosts.find(({ name }) => name === 'agent-1')!
  const admit = await filterTraffic(
    dir,
    stateOf(dir),
    '-s',
    address,
    '-p',
    'tcp',
    '--dport',
    '6443',
    '-j',
    'DROP',
  )
  try {
    const { evidence, steps } = await diagnosed(cluster, 'port')
    assert.match(evidence.join('\n'), /^agent-1 gets no response from server-1 at \S+ port 6443$/m)
    await follow(cluster, steps, admit)
  } finally {
    await admit()
  }
  await healthy(cluster)
}

export async function cordoned(cluster: Patient): Promise<void> {
  await cluster.kubectl('cordon agent-1')
  await follow(cluster, (await diagnosed(cluster, 'cordoned')).steps)
  await healthy(cluster)
}

/** Leaves the inventory behind, as an upgrade with -e does. */
export async function oldInventory(cluster: Patient): Promise<void> {
  const name = isKubeadm(cluster) ? 'kubeadm_version' : 'k3s_version'
  cluster.set({ [name]: String(cluster.vars[name]).replace(/\.\d+(\+|$)/, '.0$1') })
  await follow(cluster, (await diagnosed(cluster, 'release')).steps, (text) => {
    const [, variable, release] = /^Set (\w+): (\S+) in the inventory$/.exec(text)!
    cluster.set({ [variable!]: release })
  })
  await healthy(cluster)
}

/** Needs a cluster with an external containerd. */
export async function stoppedRuntime(cluster: Patient): Promise<void> {
  await cluster.sh('agent-1', 'systemctl stop containerd')
  await follow(cluster, (await diagnosed(cluster, 'runtime')).steps)
  await healthy(cluster)
}

/** Needs three servers. */
export async function lostQuorum(cluster: Patient): Promise<void> {
  const stop = isKubeadm(cluster) ? 'systemctl stop kubelet; pkill -9 -x etcd' : 'systemctl stop k3s'
  await Promise.all(['server-1', 'server-3'].map((host) => cluster.sh(host, stop)))
  const { steps, otherwise } = await diagnosed(cluster, 'quorum')
  assert.deepEqual(otherwise, [])
  await follow(cluster, steps)
  await healthy(cluster)
}

export async function crashingApi(cluster: Patient): Promise<void> {
  const former = cluster.vars.extra_server_args
  if (isKubeadm(cluster))
    await cluster.sh(
      'server-1',
      String.raw`cd /etc/kubernetes && sed 's/^\( *\)- kube-apiserver$/&\n\1- --no-such-flag/' manifests/kube-apiserver.yaml >broken.yaml &&
mv broken.yaml manifests/kube-apiserver.yaml && sleep 2 && pkill -9 -x kube-apiserver; true`,
    )
  else {
    cluster.set({ extra_server_args: `${former ?? ''} --no-such-flag` })
    await cluster.expectFailure('cluster', 'cluster_rollback=false')
  }
  const { steps } = await eventually(async () => {
    const found = await diagnosed(cluster, 'crash')
    assert.match(found.evidence.join('\n'), /no-such-flag/)
    return found
  }, 30_000)
  await bundleShows(cluster, /no-such-flag/)
  cluster.set({ extra_server_args: former })
  await follow(cluster, steps)
  await healthy(cluster)
}

/** Needs the real etcd. The alarm is for no member, because k3s clears that of its own member when it restarts. */
export async function spaceAlarm(cluster: Patient): Promise<void> {
  const gateway = isKubeadm(cluster)
    ? gatewayCommand('kubeadm', 'kubectl', '/etc/kubernetes/pki')
    : gatewayCommand('k3s', 'k3s kubectl', tls)
  const alarm = JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID: '1' })
  await cluster.sh('server-1', `echo '${alarm}' | ${gateway} create --filename=- --raw /v3/maintenance/alarm`)
  await assert.rejects(cluster.kubectl('create configmap written'), /database space exceeded/)
  await follow(cluster, (await diagnosed(cluster, 'etcd-space')).steps)
  await eventually(() => cluster.kubectl('create configmap written'))
  await cluster.kubectl('delete configmap written')
  await healthy(cluster)
}

/** `expire FILE CA` signs a certificate again, to end now. A key in the file stays. */
const expire = `set -e
expire() {
  openssl x509 -in "$1" -x509toreq -copy_extensions copyall -signkey "$(echo "$1" | sed 's/crt$/key/')" -out /root/request
  openssl x509 -req -in /root/request -copy_extensions copyall -CA "$2.crt" -CAkey "$2.key" -days 0 -out /root/expired
  sed -n '/BEGIN.*KEY/,/END.*KEY/p' "$1" >>/root/expired
  cat /root/expired >"$1"
}`

/** With kubeadm, the kubelets have restarted, as in a cluster that was switched off for a year. */
export async function expiredCertificates(cluster: Patient): Promise<void> {
  const pki = '/etc/kubernetes/pki'
  const kubelet = '/var/lib/kubelet/pki/kubelet-client-current.pem'
  if (isKubeadm(cluster)) {
    const pem = await cluster.sh('agent-1', `cat ${kubelet}`)
    const script = `${expire}\necho '${pem}' >/root/agent.pem; expire /root/agent.pem ${pki}/ca 2>/dev/null; cat /root/agent.pem`
    await cluster.sh(
      'agent-1',
      `echo '${await cluster.sh('server-1', script)}' >${kubelet}; sleep 1; systemctl restart kubelet`,
    )
  }
  const ofServer = isKubeadm(cluster)
    ? `for file in ${kubelet} ${pki}/apiserver.crt; do expire $file ${pki}/ca; done
for name in server peer; do expire ${pki}/etcd/$name.crt ${pki}/etcd/ca; done
sleep 1; systemctl restart kubelet; pkill -9 -x 'etcd|kube-apiserver'`
    : `systemctl stop k3s; expire ${tls}/client-admin.crt ${tls}/client-ca; expire ${tls}/etcd/peer-server-client.crt ${tls}/etcd/peer-ca; sleep 1`
  await Promise.all(serversOf(cluster).map((host) => cluster.sh(host, `${expire}\n${ofServer}`)))
  const { steps } = await diagnosed(
    cluster,
    'certificates',
    ...(isKubeadm(cluster) ? [] : ['quorum' as const]),
  )
  await follow(cluster, steps)
  await healthy(cluster)
}

/** Gives a lab host another address, as a new DHCP lease does. Returns the old one. */
async function moveHost(cluster: Patient, name: string, address: string): Promise<string> {
  const { lab } = cluster
  const host = stateOf(lab.dir).hosts.find((each) => each.name === name)!
  const { knownHosts } = labFiles(lab.dir)
  const keys = readFileSync(knownHosts, 'utf8').match(new RegExp(`(?<=,${name} ).*`, 'g'))!
  appendFileSync(knownHosts, keys.map((key) => `${address} ${key}\n`).join(''))
  await cluster.sh(
    name,
    `sed -i 's/^Address=.*/Address=${address}\\/24/' /etc/systemd/network/10-lab.network
systemd-run --quiet --on-active=0.3 --timer-property=AccuracySec=10ms networkctl reload`,
  )
  recordHost(lab.dir, { ...host, address })
  await new Promise((resolve) => setTimeout(resolve, 1000))
  await eventually(() => cluster.sh(name, 'true'), 30_000)
  return host.address
}

/** Moves a host, in the inventory too. */
export async function readdress(cluster: Patient, name: string, last: number): Promise<string[]> {
  const address = `${stateOf(cluster.lab.dir).subnet}.${last}`
  const old = await moveHost(cluster, name, address)
  writeFileSync(
    cluster.inventory,
    readFileSync(cluster.inventory, 'utf8').replaceAll(new RegExp(`${old}\\b`, 'g'), address),
  )
  Object.assign(cluster.lab.hosts.find((host) => host.name === name)!, { address })
  return [old, address]
}

/** Follows the advice for an address that cannot come back: on the third server, or else on the agent. The host keeps it. */
export async function changedAddress(cluster: Patient): Promise<void> {
  const host = cluster.hosts.includes('server-3') ? 'server-3' : 'agent-1'
  const [old, address] = await readdress(cluster, host, 99)
  const { hosts, summary, otherwise } = await diagnosed(cluster, 'address')
  assert.deepEqual([hosts, summary.match(/\d+(\.\d+){3}/g)], [[host], [old, address]])
  await follow(cluster, otherwise, (text) => assert.match(text, /^Set the new address in the inventory/))
  await healthy(cluster)
}
