import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { hasCgroupV1 } from '../../lab/inventory.js'
import type { Lab } from '../../lab/lab.js'
import { labFiles } from '../../lab/paths.js'
import type { Topology } from '../k3s/topologies.js'

export interface Group {
  hosts?: Record<string, unknown>
  children?: Record<string, Group>
  vars?: Record<string, unknown>
}

export const readCluster = (path: string): Group =>
  (parse(readFileSync(path, 'utf8')) as { k3s_cluster: Group }).k3s_cluster

/** Replaces the example hosts in an inventory with lab hosts. */
export function placeHosts(lab: Lab, { children = {} }: Group, groups: Topology['groups']): void {
  for (const [name, child] of Object.entries(children)) {
    const hosts = lab.hosts.filter((host) => groups[name]?.includes(host.name))
    child.hosts = Object.fromEntries(hosts.map((host) => [host.name, { ansible_host: host.address }]))
    placeHosts(lab, child, groups)
  }
}

/** Returns the inventory variables that lab hosts need: SSH credentials and air-gap settings. */
export function labVariables(lab: Lab): Record<string, unknown> {
  const { key, knownHosts, k3s } = labFiles(lab.dir)
  const kubelet = '--kubelet-arg=fail-cgroupv1=false'
  return {
    ansible_ssh_private_key_file: key,
    ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHosts}`,
    airgap_dir: k3s,
    k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'],
    ...(hasCgroupV1() ? { extra_server_args: kubelet, extra_agent_args: kubelet } : {}),
  }
}
