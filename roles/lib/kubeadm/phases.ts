import { minorOf } from '../cluster/releases.js'
import type { PhaseName } from '../state/phase-names.js'
import type { Change, Phase } from '../state/request.js'
import type { Plan, PlannedHost } from './plan.js'

const releaseSettings = (before: string | undefined, after: string) =>
  before === undefined || before === after ? [] : [{ name: 'release', before, after }]

export function controlPlaneChange({ host, facts: { state }, wanted }: PlannedHost): Change {
  const [from = null, to] = [state.api_release, wanted.release]
  const changesEtcd =
    state.etcd !== undefined && state.etcd !== wanted.etcd && JSON.parse(wanted.fixed).etcd === 'stacked'
  const isOneWay = from !== null && minorOf(from) !== minorOf(to)
  return {
    host,
    action: 'restart',
    stops: 'service',
    keepsKubelet: true,
    note: 'control plane',
    release: { from, to },
    settings: releaseSettings(state.api_release, to),
    warning: isOneWay
      ? `the servers cannot go back from ${to} to ${from}, except by a restore`
      : changesEtcd
        ? 'if the image of etcd changes, the servers cannot go back to the previous one, except by a restore'
        : undefined,
  }
}

export const kubeletChange = ({ host, facts: { state }, wanted, advice }: PlannedHost): Change => ({
  host,
  action: 'restart',
  ...(state.driver === wanted.driver ? { stops: 'service' } : { stops: 'pods', drain: true }),
  withoutNetwork: true,
  note: 'kubelet',
  advice,
  release: { from: state.release ?? null, to: wanted.release },
  settings: releaseSettings(state.release, wanted.release),
})

export const runtimeChange = (host: string): Change => ({
  host,
  action: 'restart',
  stops: 'service',
  keepsKubelet: true,
  note: 'container runtime',
})

const newNode =
  (action: 'create' | 'join') =>
  ({ host, wanted: { release }, advice }: PlannedHost): Change => ({
    host,
    action,
    note: release,
    advice,
    release: { from: null, to: release },
  })

/** Returns the phases of a plan. Kubelets come after the control plane, as they must not be newer than any API server. */
export function phasesOf(hosts: readonly PlannedHost[], plan: Plan): Phase[] {
  const byName = new Map(hosts.map((each) => [each.host, each]))
  const phase = (
    name: PhaseName,
    names: readonly string[],
    changeOf: (host: PlannedHost) => Change,
  ): Phase => ({
    name,
    changes: [...new Set(names)].map((host) => changeOf(byName.get(host)!)),
  })
  const upload = `ConfigMaps${plan.restarts_proxy ? '; kube-proxy restarts on all nodes' : ''}`
  const etcd: Change = { host: plan.api_host, action: plan.saves ? 'snapshot' : 'none' }
  return [
    phase('kubeadm-create', plan.init, newNode('create')),
    { name: 'kubeadm-etcd', changes: plan.changes_etcd || plan.saves ? [etcd] : [] },
    { name: 'kubeadm-runtime', changes: [] },
    phase('kubeadm-control-plane', [...plan.upgrade, ...plan.configure], controlPlaneChange),
    phase('kubeadm-upload', plan.upload, ({ host }) => ({ host, action: 'configure', note: upload })),
    phase('kubeadm-kubelet', [...plan.server_kubelets, ...plan.agent_kubelets], kubeletChange),
    phase('kubeadm-join-servers', plan.join_servers, newNode('join')),
    phase('kubeadm-join-agents', plan.join_agents, newNode('join')),
  ]
}
