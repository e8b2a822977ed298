import { readFileSync, writeFileSync } from 'node:fs'
import { combine } from '../../../../runner/expression/helpers/data.js'
import { isKubeadm } from '../../driver/cluster.js'
import { secretPart } from '../../k3s/tokens.js'
import { holder, type Model, spare, type Wanted, type World } from './model.js'

function k3sSettings({ vars }: World, { maxPods, mistake }: Wanted) {
  const flags = (former: unknown, isBad: boolean) =>
    [former, maxPods && `--kubelet-arg=max-pods=${maxPods}`, isBad && '--no-such-flag']
      .filter(Boolean)
      .join(' ') || undefined
  return {
    extra_server_args: flags(vars.extra_server_args, mistake === 'server-flag'),
    extra_agent_args: flags(vars.extra_agent_args, mistake === 'agent-flag'),
  }
}

function kubeadmSettings({ vars }: World, { maxPods, mistake }: Wanted) {
  const bad = { 'no-such-flag': '1' }
  const extend = (name: string, more: object | false) => ({
    [name]: more ? combine(vars[name] ?? {}, more) : vars[name],
  })
  return {
    ...extend('kubeadm_kubelet_config', maxPods !== undefined && { maxPods: Number(maxPods) }),
    ...extend('kubeadm_cluster_config', mistake === 'server-flag' && { apiServer: { extraArgs: bad } }),
    ...extend('kubeadm_kubelet_args', mistake === 'agent-flag' && bad),
  }
}

/** Exchanges the addresses of two hosts in the inventory only. */
function mixUp({ cluster }: World, ...names: string[]): void {
  const [a, b] = names.map((name) => cluster.lab.hosts.find((host) => host.name === name)!.address)
  const text = readFileSync(cluster.inventory, 'utf8')
  writeFileSync(
    cluster.inventory,
    text.replace(new RegExp(`(${a}|${b})\\b`, 'g'), (found) => (found === a ? b! : a!)),
  )
}

/** Gives an inventory with a token that of the cluster, as the manual asks after a change or a restore. */
export function followToken({ cluster, servers, vars }: World): void {
  if (vars.token === undefined) return
  const file = `${vars.k3s_server_location ?? '/var/lib/rancher/k3s'}/server/token`
  const token = servers.map((host) => cluster.read(host, file).trim()).find(Boolean)
  if (token) cluster.set({ token: secretPart(token) })
}

/** Sets the size of the pool, if the inventory declares one. */
export function declareSize({ cluster, vars }: World, size: number): void {
  const [pool] = Object.keys(vars.cluster_pool_sizes ?? {})
  if (pool) cluster.set({ cluster_pool_sizes: { [pool]: size } })
}

/** Writes all that the model wants, except for the release. */
export function writeInventory(world: World, { wanted, isScaledDown }: Model): void {
  const { cluster, servers } = world
  const { label, manifest, mistake } = wanted
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shop' }, data: { manifest } }
  cluster.set({
    ...(isKubeadm(cluster) ? kubeadmSettings : k3sSettings)(world, wanted),
    cluster_node_labels: label && { rack: label },
    cluster_manifests: manifest && [configMap],
    cluster_node_taints: mistake === 'typo' ? ['slow=true:NoShedule'] : undefined,
  })
  cluster.setAgents([...(mistake === 'no-holder' ? [] : [holder]), ...(wanted.hasSpare ? [spare] : [])])
  declareSize(world, wanted.hasSpare && !isScaledDown ? 2 : 1)
  if (mistake === 'mixed-up') mixUp(world, servers.at(-1)!, holder)
}
