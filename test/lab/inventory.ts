import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { kubeadmVariables } from './kubeadm/settings.js'
import { labFiles } from './paths.js'
import type { HostRecord, LabState } from './state.js'

/** The oldest version that has a stand-in, so that tests can upgrade from it. */
const K3S_VERSION = 'v1.33.10+k3s1'

const KUBELET_ON_V1 = ['server_config_yaml', 'agent_config_yaml'].map((name): [string, string] => [
  name,
  'kubelet-arg: [fail-cgroupv1=false]\n',
])

/** Returns the entry that stretches time limits: TSPLAY_LAB_TIMEOUT_FACTOR, or 5 if a host is emulated. */
const timeoutFactor = ({ hosts }: LabState): [string, number][] => {
  const fallback = hosts.some(({ vm }) => vm === 'emulated') ? 5 : 1
  const factor = Number(process.env.TSPLAY_LAB_TIMEOUT_FACTOR || fallback)
  return factor === 1 ? [] : [['cluster_timeout_factor', factor]]
}

/** Quotes a value as JSON, which every YAML version parses the same way. */
const quoted = (value: unknown): string => JSON.stringify(value)

const lines = (indent: number, entries: [string, unknown][]): string[] =>
  entries.map(([key, value]) => `${' '.repeat(indent)}${key}: ${quoted(value)}`)

const renderHosts = (indent: number, hosts: HostRecord[]): string[] => {
  const pad = ' '.repeat(indent)
  if (hosts.length === 0) return [`${pad}hosts: {}`]
  return [
    `${pad}hosts:`,
    ...hosts.map(({ name, address, vm }) => {
      const timeout = vm === 'emulated' ? ', ansible_timeout: 120' : ''
      return `${pad}  ${name}: { ansible_host: ${quoted(address)}${timeout} }`
    }),
  ]
}

/** Whether the machine, and so every lab host, uses cgroup v1. The kubelet rejects v1 by default since v1.35. */
export const hasCgroupV1 = (): boolean => !existsSync('/sys/fs/cgroup/cgroup.controllers')

/** Renders the lab's inventory in the k3s-ansible layout: the groups server and agent under k3s_cluster. */
export const renderInventory = (dir: string, state: LabState, cgroupV1 = hasCgroupV1()): string => {
  const { key, knownHosts, k3s } = labFiles(dir)
  const hostsOfKind = (kind: HostRecord['kind']): HostRecord[] =>
    state.hosts.filter((host) => host.kind === kind)
  const connection: [string, string | number][] = [
    ['ansible_port', 22],
    ['ansible_ssh_private_key_file', key],
    ['ansible_ssh_common_args', `-o UserKnownHostsFile=${knownHosts}`],
  ]
  const version = state.k3s?.versions[0] ?? K3S_VERSION
  const hasLocalRelease = !state.k3s || state.k3s.folder !== undefined
  const k3sVars = { k3s_version: version, ...(hasLocalRelease ? { airgap_dir: join(k3s, version) } : {}) }
  const cluster: [string, unknown][] = [
    ['ansible_become', true],
    ...Object.entries(state.kubeadm ? kubeadmVariables(state) : k3sVars),
    ['cluster_context', 'tsplay-lab'],
    ...timeoutFactor(state),
    // The stand-in has no pod network.
    ...(state.k3s || state.kubeadm ? [] : [['cluster_network_check', false] as [string, unknown]]),
    ...(state.k3s && cgroupV1 ? KUBELET_ON_V1 : []),
  ]
  const text = [
    '# Written by `npm run lab -- up`: changes are overwritten.',
    'k3s_cluster:',
    '  children:',
    '    server:',
    ...renderHosts(6, hostsOfKind('server')),
    '    agent:',
    ...renderHosts(6, hostsOfKind('agent')),
    '  vars:',
    ...lines(4, [['ansible_user', 'debian'], ...connection, ...cluster]),
  ]
  const busyboxHosts = hostsOfKind('busybox')
  if (busyboxHosts.length > 0) {
    text.push(
      'busybox:',
      ...renderHosts(2, busyboxHosts),
      '  vars:',
      ...lines(4, [['ansible_user', 'root'], ...connection]),
    )
  }
  return `${text.join('\n')}\n`
}
