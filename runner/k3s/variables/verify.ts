import { decision } from './decision.js'

/** Whether the pods of a stage have come as far as it waits for: servers run on while clients end. */
export const k3sPodsAreDone = decision(
  ['k3s_verify_stage', 'k3s_verify_pods'],
  ({ k3s_verify_stage: stage, k3s_verify_pods: pods }) =>
    pods.every(({ status, metadata }) => {
      const done = stage === 'servers' ? 'Running' : 'Succeeded'
      const isServer = stage === 'clients' && metadata.labels.app === 'server'
      return isServer || status.phase === done || status.phase === 'Failed'
    }),
)

/** An image that needs no download: that of local-path-provisioner's helper, or the busybox of k3s that a node has. */
export const k3sVerifyImage = decision(['k3s_server_settings'], (vars) => {
  const helper = /^\s*image:\s*["']?([^\s"']+)/m.exec(vars.k3s_verify_storage?.stdout ?? '')?.[1]
  const present = /"([^"]*rancher\/mirrored-library-busybox:[^"]+)"/.exec(
    vars.k3s_verify_nodes?.stdout ?? '',
  )?.[1]
  const registry = vars.k3s_server_settings['system-default-registry'] ?? 'docker.io'
  return helper ?? present ?? `${registry}/rancher/mirrored-library-busybox:1.37.0`
})
