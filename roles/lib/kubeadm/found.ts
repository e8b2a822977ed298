import { posix } from 'node:path'
import { combine } from 'tsplay/kit'
import { nodeNameIn } from '../cluster/node-name.js'
import type { Settings, Text } from '../cluster/types.js'
import {
  dataOf,
  defaultEtcdDir,
  type Flags,
  flagsOf,
  kubeletCommand,
  lastOf,
  type Texts,
} from './node-files.js'

/** A node that tsplay has not configured, parsed from its files. Contains no secrets. */
export interface Found {
  readonly name: string
  readonly server: boolean
  /** The API server address in the node's kubeconfig, as HOST:PORT. */
  readonly endpoint: string
  /** The directory of the kubelet binary. */
  readonly bin: string
  readonly socket: string
  readonly release: Text
  /** The version of the API server; null on agents. */
  readonly api_release: Text
  readonly advertise: Text
  readonly port: number | null
  /** The etcd data directory on the host; null if the node is not an etcd member. */
  readonly etcd_dir: Text
  /** Whether the API server uses an etcd on other hosts or outside Kubernetes; null on agents. */
  readonly external_etcd: boolean | null
  /** The error messages for files that could not be parsed. */
  readonly errors: readonly string[]
}

export interface Container {
  readonly image: string
  readonly command?: readonly string[]
  readonly args?: readonly string[]
  readonly volumeMounts?: readonly { name: string; mountPath: string; readOnly?: boolean }[]
}

export interface StaticPod {
  readonly spec: {
    readonly containers: readonly [Container, ...Container[]]
    readonly volumes?: readonly { name: string; hostPath?: { path: string; type?: string } }[]
  }
}

export const manifestPath = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`

export function staticPod(texts: Texts, component: string): StaticPod | undefined {
  const pod = dataOf<Partial<StaticPod>>(texts, manifestPath(component))
  if (pod && !pod.spec?.containers?.[0]?.image) throw new Error(`${manifestPath(component)} is not a pod`)
  return pod as StaticPod | undefined
}

export const podFlags = ({
  spec: {
    containers: [main],
  },
}: StaticPod): Flags => flagsOf([...(main.command ?? []), ...(main.args ?? [])].map(String))

/** Maps a path inside the pod to its path on the host. */
export function hostPathOf({ spec }: StaticPod, path: string): string {
  const mount = (spec.containers[0].volumeMounts ?? [])
    .filter(({ mountPath }) => !posix.relative(mountPath, path).startsWith('..'))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0]
  const source = spec.volumes?.find(({ name }) => name === mount?.name)?.hostPath?.path
  return source === undefined ? path : posix.resolve(source, posix.relative(mount!.mountPath, path))
}

export const kubeletFlags = (texts: Texts): Flags => flagsOf(kubeletCommand(texts))

/** Returns the node's KubeletConfiguration, merged with the drop-ins in --config-dir. */
export function kubeletConfig(texts: Texts): Settings {
  const folder = lastOf(kubeletFlags(texts), 'config-dir')?.replace(/\/?$/, '/')
  const dropIns = Object.keys(texts).filter(
    (path) => folder && path.startsWith(folder) && path.endsWith('.conf'),
  )
  const paths = ['/var/lib/kubelet/config.yaml', ...dropIns.sort()]
  return combine(...paths.map((path) => dataOf(texts, path) ?? {})) as Settings
}

export const socketOf = (flags: Flags, config: Settings): string =>
  lastOf(flags, 'container-runtime-endpoint') ??
  String(config.containerRuntimeEndpoint || 'unix:///run/containerd/containerd.sock')

/** Parses a node's files. Collects errors instead of throwing, because status.yaml and reset.yaml still need the facts. */
export function foundNode(texts: Texts): Found {
  const errors: string[] = []
  const attempt = <T>(read: () => T): T | undefined => {
    try {
      return read()
    } catch (error) {
      errors.push((error as Error).message)
      return undefined
    }
  }
  const command = attempt(() => kubeletCommand(texts)) ?? []
  const flags = flagsOf(command)
  const [api, etcd] = ['kube-apiserver', 'etcd'].map((name) => attempt(() => staticPod(texts, name)))
  const name = nodeNameIn(texts.client) ?? lastOf(flags, 'hostname-override') ?? texts.hostname
  return {
    name: (name ?? '').toLowerCase(),
    server: texts[manifestPath('kube-apiserver')] !== undefined || etcd !== undefined,
    endpoint: (texts.server ?? '').replace(/^https:\/\/|\/$/g, ''),
    bin: posix.dirname(command[0] ?? '/usr/bin/kubelet'),
    socket: socketOf(flags, attempt(() => kubeletConfig(texts)) ?? {}),
    release: /v1\.\S+/.exec(texts.release ?? '')?.[0] ?? null,
    api_release: /:(v1\.[^@]+)/.exec(api?.spec.containers[0].image ?? '')?.[1] ?? null,
    advertise: (api && lastOf(podFlags(api), 'advertise-address')) ?? null,
    port: api ? Number(lastOf(podFlags(api), 'secure-port') ?? 6443) : null,
    etcd_dir: etcd ? hostPathOf(etcd, lastOf(podFlags(etcd), 'data-dir') ?? defaultEtcdDir) : null,
    external_etcd: api ? texts[manifestPath('etcd')] === undefined : null,
    errors,
  }
}
