import type { Heartbeat, HeartbeatReply } from '../api/heartbeat.js'
import type { Config } from '../config/config.js'
import type { Client } from '../core/client.js'
import { activeFault } from '../core/faults.js'
import { hostPath, writeFile } from '../core/files.js'
import { log, reason } from '../core/log.js'
import { compareVersions, version } from '../core/version.js'
import { kubeletDriver, runtimeDriver } from './cgroup.js'
import { nodeAddresses, nodeInfo } from './nodeObject.js'
import type { KubeletOptions } from './options.js'

/** Sends one heartbeat with the node status, and processes the servers and pods in the reply. */
export async function sendHeartbeat(
  options: KubeletOptions,
  api: Client,
  containerdConfig: string,
  started: number,
): Promise<void> {
  try {
    const beat = await describeNode(options, containerdConfig, started)
    const reply = await api.call<HeartbeatReply>(
      'POST',
      '/v1-k3s/heartbeat',
      { ...beat, first: !hasSentHeartbeat },
      4000,
    )
    hasSentHeartbeat = true
    options.learn?.(reply.servers)
    writePods(reply.pods)
    if (compareVersions(version, reply.version) > 0)
      log(
        'error',
        `kubelet version (${version}) is newer than the apiserver (${reply.version}): unsupported version skew`,
      )
  } catch (error) {
    log('error', `Failed to update node status: ${reason(error)}`)
    options.onServerUnreachable?.()
  }
}

let hasSentHeartbeat = false

/** Records the pods of this node for crictl. The file survives a stop of k3s, as containers do. */
function writePods(list: HeartbeatReply['pods']): void {
  const file = hostPath('/run/k3s/standin-pods.json')
  const text = JSON.stringify(list)
  if (text !== lastPods) writeFile(file, text, 0o600)
  lastPods = text
}
let lastPods = ''

async function describeNode(
  options: KubeletOptions,
  containerdConfig: string,
  started: number,
): Promise<Omit<Heartbeat, 'first'>> {
  const { config, name, ip } = options
  const base = { node: name, nodeInfo: nodeInfo(config), addresses: nodeAddresses(name, ip, config) }
  const problem = await notReadyReason(config, containerdConfig, name, started)
  return problem === undefined
    ? { ...base, ready: true, reason: 'KubeletReady', message: 'kubelet is posting ready status' }
    : { ...base, ready: false, reason: 'KubeletNotReady', message: problem }
}

/** Returns the reason why the node is not Ready, or undefined if it is. */
async function notReadyReason(
  config: Config,
  containerdConfig: string,
  name: string,
  started: number,
): Promise<string | undefined> {
  const fault = activeFault('node-ready', name)
  if (fault !== undefined && (fault.mode !== 'slow' || Date.now() - started < (fault.ms ?? 5000)))
    return fault.message ?? 'container runtime network not ready: cni plugin not initialized'
  try {
    const [kubelet, runtime] = [kubeletDriver(config), await cachedRuntimeDriver(config, containerdConfig)]
    if (kubelet === runtime) return undefined
    return `kubelet cgroup driver: "${kubelet}" is different from the container runtime's cgroup driver: "${runtime}"`
  } catch (error) {
    return `container runtime is down: ${reason(error)}`
  }
}

let driverCache: { at: number; driver: Promise<string> } | undefined

/** Caches the runtime's driver for five seconds, because each query spawns a process. */
function cachedRuntimeDriver(config: Config, file: string): Promise<string> {
  if (driverCache === undefined || Date.now() - driverCache.at > 5000)
    driverCache = { at: Date.now(), driver: runtimeDriver(config, file) }
  return driverCache.driver
}
