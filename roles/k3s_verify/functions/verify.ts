import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/k3s_cluster/lib/flags.js'
import type { TaskResult } from 'tsplay/roles/k3s_cluster/lib/types.js'

/** Whether a stage is complete: server pods run, and client pods have ended. */
export const k3sPodsAreDone = pure(
  ({
    k3s_verify_stage: stage,
    k3s_verify_pods: pods,
  }: {
    k3s_verify_stage: string
    k3s_verify_pods: readonly {
      status: { phase: string }
      metadata: { labels: Readonly<Record<string, string>> }
    }[]
  }) =>
    pods.every(({ status, metadata }) => {
      const done = stage === 'servers' ? 'Running' : 'Succeeded'
      const isServer = stage === 'clients' && metadata.labels.app === 'server'
      return isServer || status.phase === done || status.phase === 'Failed'
    }),
)

/** An image that needs no download: that of local-path-provisioner's helper, or the busybox of k3s that a node has. */
export const k3sVerifyImage = pure(
  (input: {
    k3s_server_settings: Settings
    k3s_verify_storage?: TaskResult
    k3s_verify_nodes?: TaskResult
  }) => {
    const helper = /^\s*image:\s*["']?([^\s"']+)/m.exec(input.k3s_verify_storage?.stdout ?? '')?.[1]
    const present = /"([^"]*rancher\/mirrored-library-busybox:[^"]+)"/.exec(
      input.k3s_verify_nodes?.stdout ?? '',
    )?.[1]
    const registry = input.k3s_server_settings['system-default-registry'] ?? 'docker.io'
    return helper ?? present ?? `${registry}/rancher/mirrored-library-busybox:1.37.0`
  },
)
