import os from 'node:os'
import type { KubeObject } from '../api/resources.js'
import type { Config } from '../config/config.js'
import { readText } from '../core/files.js'
import { version } from '../core/version.js'
import { kubeletDriver } from './cgroup.js'
import { tunnelIp } from './identity.js'

/** The Node annotation from which the stand-in serves /proxy/configz. A real API server queries the kubelet instead. */
export const driverAnnotation = 'tsplay.lab/kubelet-cgroup-driver'

const secretFlags = /^--?(token|t|agent-token|datastore-endpoint|etcd-s3-(access|secret)-key|vpn-auth)$/

/** Masks the secrets in a command line, as in the annotation k3s.io/node-args. */
export function maskedArgs(argv: readonly string[]): string[] {
  return argv.map((word, i) => {
    const [name = '', value] = word.split('=')
    if (value !== undefined && secretFlags.test(name)) return `${name}=********`
    return secretFlags.test(argv[i - 1] ?? '') ? '********' : word
  })
}

/** Parses `key=value:Effect` or `key:Effect`. */
export function parseTaint(text: string): { key: string; value?: string; effect: string } {
  const match = /^([^=:]+)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/.exec(text)
  if (match === null) throw new Error(`invalid taint ${JSON.stringify(text)}`)
  const [, key = '', value, effect = ''] = match
  return { key, ...(value === undefined || value === '' ? {} : { value }), effect }
}

/** Returns the `node-label` settings, which k3s applies on every start. */
export const configuredLabels = (config: Config): Record<string, string> =>
  Object.fromEntries(
    config.list('node-label').map((text) => text.split(/=(.*)/s).slice(0, 2) as [string, string]),
  )

function pressureCondition(type: string, reason: string, message: string): Record<string, string> {
  const now = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
  return { type, status: 'False', reason, message, lastHeartbeatTime: now, lastTransitionTime: now }
}

/** Builds the Node object that a kubelet registers. Configured taints are applied only at this first registration. */
export function newNode(
  name: string,
  config: Config,
  addresses: { type: string; address: string }[],
  argv: readonly string[],
): KubeObject {
  const taints = config.list('node-taint').map(parseTaint)
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/instance-type': 'k3s',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
        'node.kubernetes.io/instance-type': 'k3s',
        ...configuredLabels(config),
      },
      annotations: {
        'k3s.io/hostname': name,
        'k3s.io/internal-ip': addresses.find((item) => item.type === 'InternalIP')?.address ?? '',
        'k3s.io/node-args': JSON.stringify(maskedArgs(argv)),
        'tsplay.lab/stand-in': 'true',
        [driverAnnotation]: kubeletDriver(config),
      },
    },
    spec: { providerID: `k3s://${name}`, ...(taints.length === 0 ? {} : { taints }) },
    status: {
      addresses,
      capacity: {
        cpu: String(os.cpus().length),
        memory: `${Math.floor(os.totalmem() / 1024)}Ki`,
        pods: '110',
      },
      conditions: [
        pressureCondition(
          'MemoryPressure',
          'KubeletHasSufficientMemory',
          'kubelet has sufficient memory available',
        ),
        pressureCondition('DiskPressure', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
        pressureCondition('PIDPressure', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
      ],
    },
  }
}

/** Returns flannel's Node annotations. Other nodes send pod traffic to `public-ip`. */
export function flannelAnnotations(config: Config, backend: string): Record<string, string> {
  const prefix = 'flannel.alpha.coreos.com'
  return {
    [`${prefix}/backend-type`]: backend,
    [`${prefix}/kube-subnet-manager`]: 'true',
    [`${prefix}/public-ip`]: tunnelIp(config),
  }
}

/** Returns the InternalIP, ExternalIP and Hostname addresses of the node. */
export function nodeAddresses(name: string, ip: string, config: Config): { type: string; address: string }[] {
  const external = config.list('node-external-ip').map((address) => ({ type: 'ExternalIP', address }))
  return [{ type: 'InternalIP', address: ip }, ...external, { type: 'Hostname', address: name }]
}

/** Returns the `nodeInfo` of the Node status. */
export function nodeInfo(config: Config): Record<string, string> {
  const osImage = /^PRETTY_NAME="?([^"\n]*)/m.exec(readText('/etc/os-release') ?? '')?.[1] ?? 'Linux'
  const runtime = config.bool('docker') ? 'docker://20.10' : 'containerd://2.1.5-k3s1.33'
  return {
    architecture: 'amd64',
    bootID: (readText('/proc/sys/kernel/random/boot_id') ?? '').trim(),
    containerRuntimeVersion: runtime,
    kernelVersion: os.release(),
    kubeProxyVersion: version,
    kubeletVersion: version,
    machineID: (readText('/etc/machine-id') ?? '').trim(),
    operatingSystem: 'linux',
    osImage,
  }
}
