import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { options } from '../driver/options.js'
import { withFlannel } from '../network/flannel.js'
import { readStatus } from '../shared/status.js'
import { guestOf } from './guest.js'

const patience = 600_000

/** The containers of the lab share this kernel. */
const lacksQueue = (): boolean =>
  /^# CONFIG_NFT_QUEUE is not set/m.test(String(gunzipSync(readFileSync('/proc/config.gz'))))

const onlyFriends = (name: string) => ({
  ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name } },
  spec: {
    podSelector: { matchLabels: { run: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { run: 'friend' } } }] }],
  },
})

const enforcers = (cluster: Cluster): Promise<string> =>
  cluster.kubectl('get daemonsets -n kube-system -l k8s-app=tsplay-network-policies -o name')

async function policyFindings(cluster: Cluster): Promise<string> {
  const { findings } = await readStatus(cluster)
  return JSON.stringify(findings.filter(({ code }) => code === 'network-policy'))
}

/** Waits until exactly these pods reach the web server in the virtual machine. */
const expectClients = (cluster: Cluster, expected: readonly string[]): Promise<void> =>
  eventually(async () => {
    const address = await cluster.kubectl("get pod web -o 'jsonpath={.status.podIP}'")
    const reached: string[] = []
    for (const pod of ['friend', 'stranger'])
      reached.push(
        await cluster.kubectl(
          `exec ${pod} -- sh -c '! nc -w 10 ${address} 80 -e true 2>/dev/null || hostname'`,
        ),
      )
    assert.deepEqual(reached.filter(Boolean), expected)
  }, patience)

/** The first run ends after `kubeadm init`, because the API rejects the pod network. */
async function create(cluster: Cluster): Promise<void> {
  cluster.configure(['server-1'], [])
  const flannel = await withFlannel(cluster, options.flannel)
  const rejected = join(cluster.dir, 'rejected.yaml')
  const manifest = readFileSync(flannel.kubeadm_network_manifest, 'utf8')
  writeFileSync(rejected, manifest.replace('kind: ConfigMap', 'kind: NoSuchKind'))
  cluster.set({
    ...{ ...flannel, kubeadm_network_manifest: rejected, kubeadm_network_policy: undefined },
    ...{ kubeadm_schedulable: true, firewall_enable: false, ansible_timeout: 120 },
    ...{ cluster_drain: undefined, kubeadm_timeout: undefined },
  })
  await cluster.failsWith(/NoSuchKind/, 'cluster')
  assert.equal(await enforcers(cluster), '')
  cluster.set(flannel)
  await cluster.play('cluster')
  assert.notEqual(await enforcers(cluster), '')
  assert.equal(await policyFindings(cluster), '[]')
}

async function joinGuest(cluster: Cluster): Promise<void> {
  const guest = guestOf(cluster.lab)
  cluster.setAgents([guest])
  cluster.setHostVars(guest, { node_prep_swap_off: true })
  await cluster.play('cluster')
  const pods = {
    web: [guest, 'httpd -f'],
    friend: ['server-1', 'sleep 86399'],
    stranger: ['server-1', 'sleep 86399'],
  }
  for (const [name, [nodeName, command]] of Object.entries(pods))
    await cluster.kubectl(
      `run ${name} --image=${cluster.vars.cluster_verify_image} --overrides='${JSON.stringify({ spec: { nodeName } })}' --command -- ${command}`,
    )
  await expectClients(cluster, ['friend', 'stranger'])
}

async function drop(cluster: Cluster): Promise<void> {
  cluster.set({ cluster_manifests: [onlyFriends('first')] })
  if (lacksQueue()) {
    assert.match(await cluster.failsWith('network-policy', 'addons'), /kernel of server-1 lacks/)
    cluster.set({ cluster_allow_unenforced_policies: true })
  }
  await cluster.play('addons')
  await expectClients(cluster, ['friend'])
  cluster.set({ cluster_allow_unenforced_policies: undefined })
  assert.match(await policyFindings(cluster), lacksQueue() ? /kernel of server-1 lacks/ : /^\[\]$/)
  await cluster.changesNothing('addons')
}

/** Without the enforcer and the setting, the cluster is like one of an earlier release. */
async function switchOff(cluster: Cluster): Promise<void> {
  cluster.set({ kubeadm_network_policy: false })
  await cluster.play('addons')
  await expectClients(cluster, ['friend', 'stranger'])
  cluster.set({ kubeadm_network_policy: undefined })
  await cluster.changesNothing('addons')
  assert.match(await policyFindings(cluster), /nothing in the cluster enforces/)
  cluster.set({ cluster_manifests: ['first', 'second'].map(onlyFriends) })
  assert.match(await cluster.failsWith('network-policy', 'addons'), /default\/second/)
  cluster.set({ cluster_manifests: [onlyFriends('first')] })
}

async function switchOn(cluster: Cluster): Promise<void> {
  cluster.set({ kubeadm_network_policy: true, kubeadm_network_policy_image: 'localhost:5999/missing:v1' })
  assert.match(await cluster.failsWith('network-policy', 'addons', 'kubeadm_timeout=20'), /has not started/)
  assert.match(await policyFindings(cluster), /does not run on .*agent-1/)
  cluster.set({ kubeadm_network_policy_image: undefined })
  await cluster.play('addons')
  await expectClients(cluster, ['friend'])
}

/** The steps of a kubeadm cluster with flannel, whose agent is a virtual machine. */
export const policySteps = { create, join: joinGuest, drop, off: switchOff, on: switchOn }
