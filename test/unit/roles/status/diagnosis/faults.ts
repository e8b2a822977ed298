import { diagnose } from '../../../../../roles/lib/status/diagnosis/diagnose.js'
import type { Case, Patient, Step } from '../../../../../roles/lib/status/diagnosis/types.js'
import type { HostProbe } from '../../../../../roles/lib/status/probe.js'

export type Fault = Partial<Omit<Patient, 'probe' | 'node'>> & {
  probe?: Partial<HostProbe>
  node?: Partial<NonNullable<Patient['node']>>
}

export const member = { revision: '1', hasLeader: true, alarms: [], sizeKib: 2048, usedKib: 1024 }
export const disk = {
  path: '/',
  mount: '/',
  usedKib: 50_000,
  freeKib: 50_000,
  inodes: { used: 50, free: 950 },
}
export const pods = (...down: string[]) =>
  ['etcd', 'kube-apiserver'].map((name) => ({ name, runs: !down.includes(name), edited: false, error: null }))

/** Diagnoses three servers and an agent. A host whose fault is null is unreachable. */
export function diagnosed(faults: Record<string, Fault | null>, more: Partial<Case> = {}) {
  const { distribution = 'k3s', members = ['s1', 's2', 's3'], answered = 's1' } = more
  const names = [...(members.length > 0 ? members : ['s1']), 'a1']
  const hosts = names.flatMap((host): Patient[] => {
    if (faults[host] === null) return []
    const { probe, node, ...fault } = faults[host] ?? {}
    const server = host !== 'a1'
    const healthy = {
      ...{ disks: [disk], addresses: ['10.0.0.9'], configured: [], runtime: null, restarts: 0 },
      log: { cause: null, errors: [] },
      components: server && distribution === 'kubeadm' ? pods() : [],
      etcd: server ? { ...member, hasLeader: answered !== null } : null,
    }
    const healthyNode = {
      internal: ['10.0.0.9'],
      ready: false,
      diskPressure: false,
      cordoned: false,
      cordonedFor: null,
    }
    return [
      {
        ...{ host, name: host, server, unit: distribution === 'k3s' ? 'k3s' : 'kubelet', service: 'active' },
        ...{ installed: 'v1.34.2', wanted: 'v1.34.2', address: null, pinned: [], clockMs: 0, expires: 2000 },
        apiError: server && answered === null ? 'connection refused' : null,
        ...fault,
        probe: { ...healthy, ...probe },
        node: answered === null ? null : { ...healthyNode, ...node },
      },
    ]
  })
  const unreachable = names.filter((host) => faults[host] === null)
  return diagnose({
    distribution,
    members,
    answered,
    hosts,
    unreachable,
    tsplay: 'tsplay',
    cluster: 'shop',
    endpoint: 'balancer',
    timeout: 9,
    now: 1000,
    ...more,
  })
}

export const causes = (...words: Parameters<typeof diagnosed>) =>
  diagnosed(...words).map(({ cause }) => cause)
export const commands = (steps: readonly Step[]) =>
  steps.flatMap(({ command }) => command?.replace('tsplay ', '') ?? [])
export const [apiDown, kubeadm] = [{ answered: null }, { distribution: 'kubeadm' }] as const
export const confirmedRestore = 'restore.yaml -e backup=DIRECTORY -e confirm=shop'
export const stopped = { service: 'inactive', probe: { etcd: null } }
export const crashing = { service: 'activating', probe: { restarts: 4 } }
export const moved = { probe: { configured: [{ address: '10.0.0.1', source: 'its etcd member' }] } }
