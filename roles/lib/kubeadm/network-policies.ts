import type { KubeObject } from '../kubernetes/manifest.js'
import {
  acceptGapAdvice,
  enforcerName,
  isKubeNetworkPolicies,
  type LivePolicies,
  type PolicySupport,
  policyGap,
} from '../kubernetes/network-policies.js'
import { someOf } from '../objects/plan/names.js'

/*
 * flannel and `bridge` enforce no NetworkPolicy, so tsplay adds kube-network-policies. Its ServiceAccount records that a cluster
 * wants this. init.sh creates it, so it outlasts an interrupted creation, and a restore brings back the choice of the backup.
 */

/** The netfilter queue through which the kernel hands packets to the enforcer. */
const queueId = 98

/** Prints `bound` if a process reads the queue, and otherwise `idle`. Prints `missing` if nftables certainly has no queues. */
export const policyQueueScript = `kernel=$(uname -r)
queue_option=$({ zcat /proc/config.gz || cat "/boot/config-$kernel"; } 2>/dev/null | grep -E '^(# )?CONFIG_NFT_QUEUE[= ]' || true)
if [ "\${queue_option#*=}" != y ] && [ ! -d /sys/module/nft_queue ] && ! modprobe -nq nft_queue 2>/dev/null &&
  { [ -n "$queue_option" ] || [ -d "/lib/modules/$kernel" ]; }; then echo missing
elif grep -qs '^ *${queueId} ' /proc/net/netfilter/nfnetlink_queue; then echo bound
else echo idle
fi`

export type PolicyQueue = 'bound' | 'idle' | 'missing'

export const needsEnforcer = (network: string): boolean => network === 'flannel' || network === 'bridge'

const metadata = { name: enforcerName, namespace: 'kube-system' }
const rbac = 'rbac.authorization.k8s.io'

export const enforcerAccount: KubeObject = { apiVersion: 'v1', kind: 'ServiceAccount', metadata }

const permissions: KubeObject[] = [
  {
    ...{ apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: enforcerName } },
    rules: [
      { apiGroups: [''], resources: ['namespaces', 'pods'], verbs: ['list', 'watch'] },
      { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['list', 'watch'] },
    ],
  },
  {
    ...{ apiVersion: `${rbac}/v1`, kind: 'ClusterRoleBinding', metadata: { name: enforcerName } },
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: enforcerName },
    subjects: [{ kind: 'ServiceAccount', ...metadata }],
  },
]

/** Through these directories, the runtime tells the address of a pod before it starts. The API knows it only later. */
const runtimeDirectories = { nri: '/var/run/nri', netns: '/var/run/netns' }

function daemonSet(image: string): KubeObject {
  const labels = { 'k8s-app': enforcerName }
  const container = {
    name: 'enforcer',
    image,
    command: ['/bin/netpol'],
    // By default, the metrics would take a port on all addresses of the host.
    args: [
      '--hostname-override=$(NODE_NAME)',
      `--nfqueue-id=${queueId}`,
      '--metrics-bind-address=127.0.0.1:0',
    ],
    env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
    resources: { requests: { cpu: '50m', memory: '50Mi' } },
    securityContext: { privileged: true },
    volumeMounts: [
      { name: 'nri', mountPath: runtimeDirectories.nri },
      { name: 'netns', mountPath: runtimeDirectories.netns, mountPropagation: 'HostToContainer' },
    ],
  }
  const pod = {
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    serviceAccountName: enforcerName,
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    tolerations: [{ operator: 'Exists' }],
    containers: [container],
    volumes: Object.entries(runtimeDirectories).map(([name, path]) => ({
      name,
      hostPath: { path, type: 'DirectoryOrCreate' },
    })),
  }
  return {
    ...{ apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { ...metadata, labels } },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  }
}

export interface EnforcerPlan {
  readonly present: readonly KubeObject[]
  readonly absent: readonly KubeObject[]
  /** Whether the cluster has the DaemonSet afterwards. */
  readonly runs: boolean
  /** What the change does to the traffic of existing policies. */
  readonly risks: readonly string[]
}

/** @param hasAccount whether the cluster has the ServiceAccount */
export function planEnforcer(
  isWanted: boolean,
  image: string,
  { policies, hasOurs, images }: LivePolicies,
  hasAccount: boolean,
): EnforcerPlan {
  // Two copies would fight over one table.
  const hasUsersCopy = images.some(isKubeNetworkPolicies)
  const runs = isWanted && !hasUsersCopy
  const enforcer = daemonSet(image)
  const grants = [enforcerAccount, ...permissions]
  const effect = runs
    ? `${someOf(policies)} will be enforced, which cuts the connections that no NetworkPolicy allows`
    : `tsplay will no longer enforce ${someOf(policies)}`
  return {
    present: isWanted ? [...grants, ...(runs ? [enforcer] : [])] : [],
    absent: [
      ...(hasOurs && !runs ? [enforcer] : []),
      ...(hasAccount && !isWanted ? grants.toReversed() : []),
    ],
    runs,
    risks: policies.length > 0 && runs !== hasOurs && !hasUsersCopy ? [effect] : [],
  }
}

/** The state of the queue on each node that the run has read. */
export type Queues = Readonly<Record<string, PolicyQueue | undefined>>

const hostsWith = (queues: Queues, state: PolicyQueue): string[] =>
  Object.keys(queues).filter((host) => queues[host] === state)

export const policySupport = (network: string, hasEnforcer: boolean, queues: Queues): PolicySupport => ({
  own_network: !needsEnforcer(network),
  has_enforcer: hasEnforcer,
  unfit_hosts: hostsWith(queues, 'missing'),
  remedy: needsEnforcer(network) ? 'Set kubeadm_network_policy: true' : 'Install a component that does',
})

export const enforcerPodsAdvice = `Check its pods with kubectl describe pods -n kube-system -l k8s-app=${enforcerName}`

/**
 * Returns the problems of `status` for the policies that have no effect on some node.
 * @param acceptsGap whether the inventory accepts that. An enforcer that is down remains a problem
 */
export function policyProblems(
  live: LivePolicies,
  network: string,
  queues: Queues,
  acceptsGap = false,
): string[] {
  if (live.policies.length === 0) return []
  const gap = policyGap(policySupport(network, live.hasOurs, queues), live.images)
  const idle = live.hasOurs ? hostsWith(queues, 'idle') : []
  const despite = `Traffic passes despite ${someOf(live.policies)}`
  return [
    ...(gap && !acceptsGap ? [`${gap.cause}. ${despite}. ${gap.remedy}. ${acceptGapAdvice}`] : []),
    ...(idle.length > 0
      ? [`kube-network-policies does not run on ${idle.join(', ')}. ${despite}. ${enforcerPodsAdvice}`]
      : []),
  ]
}
