/** Steps in which agent-2 joins or registers again, and k3s gets in the way. */
import assert from 'node:assert/strict'
import { cidrContains } from '../../../runner/library/kit.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from '../losses/cluster.js'
import { busybox } from '../shared/canaries.js'

const agent = 'agent-2'
const subnetFile = '/run/flannel/subnet.env'
const subnetOf = (cluster: LossyCluster) => cluster.kubectl(`get node ${agent} -o 'jsonpath={.spec.podCIDR}'`)

/** The first containerd of a new agent ends, after k3s has stored the certificate of its kubelet. It needs the real k3s. */
export async function failedFirstStart(cluster: LossyCluster): Promise<void> {
  await cluster.tsplay(['remove-node', agent, '--yes'])
  // k3s looks for its programs in this directory first.
  const [folder, marker] = ['/var/lib/rancher/k3s/data/cni', '/run/containerd-has-failed']
  await cluster.sh(
    agent,
    `mkdir -p ${folder}; printf '#!/bin/sh\\nrm "$0"; touch ${marker}; exit 1\\n' >${folder}/containerd; chmod 755 ${folder}/containerd`,
  )
  await cluster.tsplay(['apply', '--yes', '-e', 'k3s_start_timeout=200'])
  await cluster.sh(agent, `test -e ${marker} && journalctl -u k3s-agent | grep -q 'with Body length 0'`)
  await cluster.expectData()
}

/** A deleted Node gets another subnet, and its pods must follow. It needs the real k3s. */
export async function newSubnet(cluster: LossyCluster): Promise<void> {
  const container = { name: 'main', image: await busybox(cluster, agent), command: ['sleep', '86400'] }
  const spec = {
    nodeSelector: { 'kubernetes.io/hostname': agent },
    terminationGracePeriodSeconds: 0,
    containers: [container],
  }
  const labels = { app: 'sleeper' }
  const daemons = {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'sleeper' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  }
  await cluster.kubectl(`apply -f - <<'END'\n${JSON.stringify(daemons)}\nEND`)
  await cluster.kubectl('rollout status daemonset/sleeper --timeout=180s')
  const before = await subnetOf(cluster)
  await cluster.kubectl(`delete node ${agent}`)
  await cluster.tsplay(['apply', '--yes'])
  const subnet = await subnetOf(cluster)
  assert.notEqual(subnet, before)
  const address = () => cluster.kubectl("get pods -l app=sleeper -o 'jsonpath={.items[0].status.podIP}'")
  await eventually(async () => assert.ok(cidrContains(subnet, await address())))

  // With the former subnet in that file, the next pod gets such an address.
  await cluster.sh(
    agent,
    `cp ${subnetFile} /run/subnet; sed -i 's|^FLANNEL_SUBNET=.*|FLANNEL_SUBNET=${before.replace('0/', '1/')}|' ${subnetFile}`,
  )
  await cluster.kubectl('delete pods -l app=sleeper')
  await cluster.kubectl('rollout status daemonset/sleeper --timeout=180s')
  await cluster.sh(agent, `cp /run/subnet ${subnetFile}`)
  const { diagnoses } = await cluster.status()
  await cluster.sh('server-1', diagnoses.find(({ cause }) => cause === 'pod-address')!.steps[0]!.command!)
  await eventually(async () => assert.ok(cidrContains(subnet, await address())))
  await cluster.kubectl('delete daemonset/sleeper')
}

/** Flannel must forget the external addresses together with the setting. */
export async function formerExternalAddress(cluster: LossyCluster): Promise<void> {
  const annotation = 'flannel.alpha.coreos.com/public-ip-overwrite'
  const { server_config_yaml, agent_config_yaml } = cluster.vars
  cluster.set({ server_config_yaml: { 'flannel-external-ip': true } })
  cluster.setHostVars(agent, { agent_config_yaml: { 'node-external-ip': cluster.addressOf(agent) } })
  await cluster.tsplay(['apply', '--yes'])
  if (!cluster.isReal)
    await cluster.kubectl(`annotate node ${agent} ${annotation}=${cluster.addressOf(agent)}`)
  assert.ok((await cluster.kubectl('get nodes -o json')).includes(annotation))
  cluster.set({ server_config_yaml })
  cluster.setHostVars(agent, { agent_config_yaml })
  await cluster.tsplay(['apply', '--yes'])
  assert.ok(!(await cluster.kubectl('get nodes -o json')).includes(annotation))
}

/** The agent works, but its settings name a server that is gone. */
export async function deadServerAddress(cluster: LossyCluster): Promise<void> {
  const causes = async () => (await cluster.status()).diagnoses.map(({ cause }) => cause)
  await cluster.sh(
    agent,
    `sed -i 's|^server: .*|server: https://${cluster.addressOf('agent-1')}:6443|' /etc/rancher/k3s/config.yaml`,
  )
  assert.deepEqual(await causes(), ['server-address'])
  await cluster.tsplay([...cluster.firstCommand, '--yes'])
  assert.deepEqual(await causes(), [])
}
