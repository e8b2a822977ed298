import assert from 'node:assert/strict'
import { createPrivateKey } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { combine } from '../../../runner/expression/helpers/data.js'
import { runOrThrow } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { makeAuthorities } from '../shared/authorities.js'
import { create } from './daily.js'

/** Creates a cluster whose CA keys stay on the controller. */
export async function keyless(cluster: Cluster): Promise<void> {
  cluster.set({ kubeadm_external_ca: true })
  await cluster.refuses(['wrong-setting', 'cluster_ca_dir'], 'cluster')
  const root =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=root -days 4000 -keyout root-ca.key -out root-ca.crt'
  await runOrThrow('openssl', root.split(' '), { cwd: cluster.dir })
  await makeAuthorities(cluster, '.')
  cluster.set({ cluster_ca_dir: 'pki' })
  await create(cluster)
  await cluster.refuses(['unsupported-change', 'kubeadm_external_ca'], 'cluster', 'kubeadm_external_ca=false')
}

/** Searches the files of all hosts for the keys of the CAs, in the encodings of openssl and of kubeadm. */
export async function noKeys(cluster: Cluster): Promise<void> {
  const lines = ['ca', 'front-proxy-ca', 'etcd/ca'].flatMap((name) => {
    const key = createPrivateKey(readFileSync(join(cluster.dir, 'pki', `${name}.key`)))
    return (['pkcs8', 'sec1'] as const).map(
      (type) => String(key.export({ type, format: 'pem' })).split('\n')[1]!,
    )
  })
  const places =
    '/etc /root /home /tmp /var/tmp /var/log /var/backups /run/tsplay-* /var/lib/kubelet /var/lib/etcd /var/lib/tsplay-*'
  const search = (patterns: readonly string[]) =>
    cluster.onAll(
      `printf '%s\\n' ${patterns.join(' ')} | grep -rlsF -D skip -f - ${places} || true`,
      cluster.lab.hosts.map(({ name }) => name),
    )
  assert.equal((await search(lines)).join(''), '')
  assert.equal((await cluster.onAll('find /etc -name "*ca.key"')).join(''), '')
  // The search finds what is there.
  const certificate = readFileSync(join(cluster.dir, 'pki/ca.crt'), 'utf8').split('\n')[1]!
  assert.match((await search([certificate]))[0]!, /pki\/ca\.crt/)
}

/** Joins a second server, and gives the API servers another name. */
export async function keylessGrow(cluster: Cluster): Promise<void> {
  const config = combine(cluster.vars.kubeadm_cluster_config, {
    apiServer: { certSANs: ['api.example.com'] },
  })
  cluster.set({ kubeadm_cluster_config: config })
  await cluster.play('cluster')
  cluster.setGroups([...cluster.servers, 'agent-2'], cluster.agents)
  await cluster.play('scale')
  // A later drain of the only agent needs another node for the canary.
  await cluster.kubectl('taint node agent-2 node-role.kubernetes.io/control-plane-')
  for (const text of await served(cluster, '-ext subjectAltName')) assert.match(text, /api\.example\.com/)
}

const served = (cluster: Cluster, option: string) =>
  cluster.onAll(
    `openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout ${option}`,
    cluster.servers,
  )

/** Checks that a renewal moves the dates of the served certificates and of the kubelets, and fails if kubeadm does nothing. */
export async function keylessRenew(cluster: Cluster): Promise<void> {
  const ends = async () =>
    [
      ...(await served(cluster, '-enddate')),
      ...(await cluster.onAll(
        'openssl x509 -noout -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem',
      )),
    ].map((line) => Date.parse(line.split('=')[1]!))
  const before = await ends()
  await cluster.failsWith(
    ['rotation', 'apiserver.crt'],
    'certificates',
    'rotate=true',
    'kubeadm_external_ca=false',
  )
  await cluster.play('certificates', 'rotate=true')
  for (const [at, end] of (await ends()).entries()) assert.ok(end > before[at]!, `certificate ${at}`)
}
