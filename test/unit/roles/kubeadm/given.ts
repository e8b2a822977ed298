import { combineAnswers } from '../../../../roles/lib/kubeadm/cluster-info.js'
import { planProblems } from '../../../../roles/lib/kubeadm/guards.js'
import type { Member } from '../../../../roles/lib/kubeadm/members.js'
import { type PlannedHost, type PlanRequest, planCluster } from '../../../../roles/lib/kubeadm/plan.js'
import { wantedState } from '../../../../roles/lib/kubeadm/state.js'
import type { KubeadmFacts, NodeSettings } from '../../../../roles/lib/kubeadm/types.js'
import type { Node } from '../../../../roles/lib/kubernetes/api/kinds.js'

/** Returns the address of a host: 192.0.2.11 for s1, 192.0.2.21 for a1. */
export const addressOf = (name: string) => `192.0.2.${name.startsWith('s') ? 1 : 2}${name[1]}`

export const settings = (name: string, changes: Partial<NodeSettings> = {}): NodeSettings => ({
  ...{
    server: name.startsWith('s'),
    name,
    addresses: addressOf(name),
    advertise: null,
    port: 6443,
    release: 'v1.33.4',
  },
  ...{
    socket: 'unix:///run/containerd/containerd.sock',
    driver: 'systemd',
    install: 'binaries',
    bin: '/usr/local/bin',
  },
  ...{ network: 'bridge', encrypts: false, proxy: {}, kubelet: {}, kubeletArgs: {}, patches: [], files: {} },
  ...{ ignoredChecks: [], timeout: 300, labels: [], taints: [] },
  cluster: {
    controlPlaneEndpoint: '192.0.2.10:8443',
    imageRepository: 'registry.k8s.io',
    networking: { podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/12', dnsDomain: 'cluster.local' },
    apiServer: {},
  },
  ...changes,
})

/** Returns a host without Kubernetes. */
export const fresh = (
  name: string,
  facts: Partial<KubeadmFacts> = {},
  changes: Partial<NodeSettings> = {},
): PlannedHost => ({
  ...{ host: name, name, server: name.startsWith('s'), addresses: [addressOf(name)] },
  wanted: wantedState(settings(name, changes)),
  facts: {
    ...{
      role: null,
      installed: null,
      unit: null,
      service: null,
      holds_ports: false,
      state: {},
      foreign: false,
      found: null,
      etcd_dir: null,
      containerd: null,
      cni_files: [],
    },
    ...{ has_data: false, busy: false, ca: null, kubelet_files: null, edited: [], staged: [], missing: [] },
    ...facts,
  },
})

/** Returns a node that joined with the default settings. `changes` are the settings that the inventory has changed since. */
export function joined(
  name: string,
  changes: Partial<NodeSettings> = {},
  facts: Partial<KubeadmFacts> = {},
): PlannedHost {
  const state = wantedState(settings(name))
  const nodeState = {
    has_data: name.startsWith('s'),
    etcd_dir: state.etcd_dir,
    ca: 'ca',
    kubelet_files: state.kubelet,
    ...facts,
  }
  return fresh(name, { ...nodeState, state: { ...state, ...facts.state } }, changes)
}

export const member = (name: string, changes: Partial<Member> = {}): Member => ({
  ...{
    id: `1829374655647382910${name[1]}`,
    name,
    address: addressOf(name),
    learner: false,
    healthy: true,
    version: '3.5.21',
  },
  ...changes,
})

export const nodeObject = (name: string, address = addressOf(name), ready = 'True'): Node => ({
  kind: 'Node',
  metadata: { name, labels: name.startsWith('s') ? { 'node-role.kubernetes.io/control-plane': '' } : {} },
  status: {
    conditions: [{ type: 'Ready', status: ready }],
    addresses: [{ address }],
    nodeInfo: { kubeletVersion: 'v1.33.4' },
  },
})

export const queryResult = (
  host: string,
  nodes: string[],
  members = nodes.filter((name) => name.startsWith('s')).map((name) => member(name)),
) => ({
  ...combineAnswers(
    nodes.map((name) => nodeObject(name)),
    members,
  ),
  ...{ host, members, ca: 'ca' },
})

/** Returns the plan and its problems. By default, all joined servers respond. */
export function plan(hosts: PlannedHost[], changes: Partial<PlanRequest> = {}) {
  const nodes = hosts.filter(({ facts }) => facts.state.joined).map(({ name }) => name)
  const request: PlanRequest = {
    ...{ mode: 'cluster', hosts, joinable: null, etcd: true, force: false },
    servers: hosts.filter(({ server }) => server).map(({ host }) => host),
    answers: nodes.filter((name) => name.startsWith('s')).map((name) => queryResult(name, nodes)),
    ...changes,
  }
  const steps = planCluster(request)
  return { ...steps, problems: planProblems(request, steps).join('; ') }
}
