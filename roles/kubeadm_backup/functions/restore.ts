import { pure } from 'tsplay'
import { commandText, optionText, versionCompare } from 'tsplay/kit'
import type { Variables as KubeadmVariables } from 'tsplay/roles/kubeadm_cluster/interface.js'
import type { Origin } from 'tsplay/roles/lib/backup/origin.js'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import type { Hosts, HostVars, Settings, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import { addressOf, etcdDirOf, yamlOf } from 'tsplay/roles/lib/kubeadm/documents.js'
import type { HostFacts, NodeSettings, NodeState } from 'tsplay/roles/lib/kubeadm/types.js'

/** The settings that must match the backup, because the objects in the snapshot depend on them. */
const dataSettings = [
  'kubeadm_pod_subnet',
  'kubeadm_service_subnet',
  'kubeadm_dns_domain',
  'kubeadm_pod_network',
  'kubeadm_encrypt_secrets',
  'etcd',
]

/** Returns the reasons why a backup cannot be restored on this host. */
export const kubeadmRestoreProblems = pure(
  (input: {
    kubeadm_restore_manifest: { format?: number; version: string; settings: Settings; origin?: Origin }
    kubeadm_restore_target?: Origin
    kubeadm_wanted: NodeState
    facts: HostFacts
    cluster_context: string
    confirm?: unknown
    /** Whether an empty server first gets a cluster with the settings of the inventory. */
    kubeadm_gets_cluster?: boolean
  }): string[] => {
    const { kubeadm_restore_manifest: backup, kubeadm_wanted: wanted } = input
    if (backup.format !== 1) return [`the backup has the format ${backup.format}: use a newer tsplay`]
    const { state, etcd_dir: etcdDir, conflicts = [] } = input.facts.kubeadm
    const isServer = wanted.role === 'server'
    if (!state.joined && !isServer) return []
    if (!state.joined && !input.kubeadm_gets_cluster)
      return [
        `this server has no cluster to restore into. If another one has, restore without this one in the inventory. Otherwise run ${commandText('cluster')} with --limit for the servers first`,
      ]
    const settings = JSON.parse(wanted.fixed)
    const installed = state.joined ? [state.release, ...(isServer ? [state.api_release] : [])] : []
    const release = [wanted.release, ...installed].find((each) => each !== backup.version)
    const upgrade = state.joined ? `run ${commandText('reset')}, then ${commandText('cluster')} with` : 'set'
    const isMember = isServer && Boolean(state.joined)
    const hasBegun = state.begun === 'restore' || state.rebuilding !== undefined
    const needsConfirmation = isMember && !hasBegun
    return [
      release !== undefined &&
        `the backup is of ${backup.version}, not of ${release}: ${upgrade} kubeadm_version ${backup.version}`,
      ...dataSettings.map(
        (name) =>
          isServer &&
          settings[name] !== backup.settings[name] &&
          `the backup needs ${name} ${backup.settings[name]}, not ${settings[name]}: create the cluster with that`,
      ),
      settings.kubeadm_external_ca !== backup.settings.kubeadm_external_ca &&
        `the backup needs kubeadm_external_ca ${backup.settings.kubeadm_external_ca ?? false}: create the cluster with that`,
      isMember &&
        settings.kubeadm_external_ca !== undefined &&
        backup.origin?.identity?.ca !== input.kubeadm_restore_target?.identity?.ca &&
        'the backup has another CA, and not its key: create the cluster with the cluster_ca_dir of the backup',
      isMember &&
        etcdDir !== wanted.etcd_dir &&
        `the etcd data is in ${etcdDir}: set etcd.local.dataDir to that`,
      ...(isServer ? conflicts : []),
      needsConfirmation &&
        input.confirm !== input.cluster_context &&
        `the cluster would lose its present data: to restore it anyway, add ${optionText('confirm', input.cluster_context)}`,
    ].filter((problem) => problem !== false)
  },
)

/** Whether an interrupted restore has left a temporary cluster, and no server has another one. */
export const kubeadmResumesRebuild = pure(
  (servers: Hosts, hostvars: HostVars<{ facts?: Partial<HostFacts> }>): boolean => {
    const found = servers.map((host) => hostvars[host]!.facts?.kubeadm)
    return (
      found.some((facts) => facts?.state.rebuilding) &&
      found.every((facts) => facts && (facts.state.rebuilding || !(facts.holds_ports || facts.has_data)))
    )
  },
)

const peerUrl = (node: NodeSettings): string => serverUrl(addressOf(node), 2380)

export const kubeadmRestoredMembers = pure(
  (input: { kubeadm_servers: Hosts; hostvars: HostVars<Pick<KubeadmVariables, 'kubeadm_settings'>> }) =>
    input.kubeadm_servers
      .map((host) => input.hostvars[host]!.kubeadm_settings)
      .map((node) => `${node.name}=${peerUrl(node)}`)
      .join(','),
)

/**
 * Renders a static pod that restores the snapshot into this member's data directory. A static pod works with every runtime
 * and needs no API server. The revision is bumped, so that clients discard their caches of the old data.
 */
export const kubeadmRestorePod = pure(
  (input: {
    kubeadm_settings: NodeSettings
    kubeadm_restore_members: string
    kubeadm_images: TaskResult
  }) => {
    const { kubeadm_settings: node } = input
    const image = input.kubeadm_images.stdout_lines!.find((each) => each.includes('/etcd:'))!
    // The etcd 3.5 images do not include etcdutl.
    const program =
      versionCompare(/:v?(\d+\.\d+\.\d+)[^/]*$/.exec(image)?.[1] ?? '3.6.0', '3.6.0') < 0
        ? 'etcdctl'
        : 'etcdutl'
    const command = [
      ...[
        program,
        'snapshot',
        'restore',
        '/var/lib/etcd/tsplay-snapshot',
        '--data-dir=/var/lib/etcd/tsplay-restored',
      ],
      `--name=${node.name}`,
      `--initial-advertise-peer-urls=${peerUrl(node)}`,
      `--initial-cluster=${input.kubeadm_restore_members}`,
      ...['--bump-revision=1000000000', '--mark-compacted'],
    ]
    return yamlOf({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'tsplay-restore', namespace: 'kube-system', annotations: { attempt: 'ATTEMPT' } },
      spec: {
        hostNetwork: true,
        restartPolicy: 'Never',
        priorityClassName: 'system-node-critical',
        containers: [
          { name: 'restore', image, command, volumeMounts: [{ name: 'data', mountPath: '/var/lib/etcd' }] },
        ],
        volumes: [{ name: 'data', hostPath: { path: etcdDirOf(node.cluster) } }],
      },
    })
  },
)
