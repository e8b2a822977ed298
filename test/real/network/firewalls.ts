import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { leftovers as k3sLeftovers } from '../k3s/leftovers.js'
import { leftovers as kubeadmLeftovers } from '../kubeadm/daily.js'
import { checkPackets, checkPods, createWebServers, outsider } from './packets.js'

interface Firewall {
  readonly kind: string
  readonly reload: string
  /** Prints the rules, and fails unless the firewall is active. */
  readonly rules: string
  /** Whether its reload deletes the rules of host ports, which only new pods get again. */
  readonly flushes?: boolean
  /** A reload during which kube-proxy creates a chain of the table filter, before tsplay restores the rules. */
  readonly racingReload?: string
}

const firewalld = {
  kind: 'firewalld',
  reload: 'firewall-cmd --reload',
  rules: 'firewall-cmd --state && nft list ruleset && ls -R /etc/firewalld',
}

const keep = (action: string): string =>
  `sh /etc/nftables.d/tsplay-keep.sh ${action} /var/lib/rancher/k3s/data/current/bin/aux`

export const firewalls: Readonly<
  Record<'none' | 'ufw' | 'firewalld1' | 'firewalld2' | 'nftables', Firewall | null>
> = {
  none: null,
  ufw: { kind: 'ufw', reload: 'ufw reload', rules: 'ufw status | grep "Status: active" && ufw status' },
  firewalld1: { ...firewalld, flushes: true },
  firewalld2: firewalld,
  nftables: {
    kind: 'nftables',
    reload: 'systemctl reload nftables && systemctl restart nftables',
    rules: 'systemctl is-active nftables && nft list ruleset && systemctl cat nftables',
    racingReload: `${keep('save')} && nft -f /etc/nftables.conf &&
      nft 'add table ip filter; add chain ip filter KUBE-SERVICES' && ${keep('restore')}`,
  },
}

/** The server gets its firewall while it runs pods, and the agent before it joins. */
export const firewallSteps = (firewall: Firewall | null) => ({
  async create(cluster: Cluster) {
    cluster.set({ firewall_enable: false })
    cluster.setAgents([])
    await cluster.play('cluster')
    await createWebServers(cluster)
  },
  async join(cluster: Cluster) {
    const allowed = [cluster.addressOf(outsider)]
    if (firewall)
      cluster.set({ firewall_enable: true, firewall_kind: firewall.kind, firewall_node_ports_from: allowed })
    cluster.setAgents(['agent-1'])
    const output = await cluster.play('cluster')
    assert.match(output, /Pods on 2 nodes respond/)
    await checkPackets(cluster, 60_000)
  },
  async again(cluster: Cluster) {
    const { changes, summaries } = await cluster.report('cluster')
    assert.deepEqual(changes, [])
    assert.ok(!summaries.some(({ title }) => title === 'Pod network'))
  },
  async reload(cluster: Cluster) {
    if (firewall) await cluster.onAll(firewall.reload)
    if (firewall?.flushes) {
      await eventually(() => checkPods(cluster), 90_000)
      await cluster.kubectl('delete pods -l app=web')
    }
    await checkPackets(cluster, 60_000)
    if (!firewall?.racingReload) return
    await cluster.onAll(firewall.racingReload)
    await checkPackets(cluster, 60_000)
  },
  async reboot(cluster: Cluster) {
    await cluster.onAll('sync')
    for (const host of cluster.hosts) await cluster.lab.cut(host)
    for (const host of cluster.hosts) await cluster.lab.boot(host)
    await checkPackets(cluster, 240_000)
  },
  async reset(cluster: Cluster) {
    await cluster.play('reset', cluster.confirmation)
    const leftovers = isKubeadm(cluster) ? kubeadmLeftovers(cluster) : k3sLeftovers
    await eventually(async () => assert.equal((await cluster.onAll(leftovers)).join(''), ''), 20_000)
    if (!firewall) return
    // Each of these commands is a new login.
    await cluster.onAll(firewall.reload)
    for (const rules of await cluster.onAll(firewall.rules))
      assert.doesNotMatch(rules, /tsplay.(k3s|pods)|KUBE-|CNI-|FLANNEL/)
  },
})
