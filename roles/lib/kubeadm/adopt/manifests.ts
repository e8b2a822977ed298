import type { Settings } from '../../cluster/types.js'
import { argumentList } from '../documents.js'
import { type Found, podFlags, type StaticPod } from '../found.js'
import { type Flags, flagsOf, lastOf } from '../node-files.js'
import type { Patch } from '../types.js'
import { isEmpty, isSame, mergePatch, omit } from './data.js'

export const argumentMapping = (given: unknown): Flags =>
  flagsOf(argumentList(given).map(({ name, value }) => `--${name}=${value}`))

/** The etcd flags that kubeadm derives from the member list when a server joins. */
const joinFlags = ['initial-cluster', 'initial-cluster-state']

interface Manifests {
  readonly target: string
  readonly actual: StaticPod
  /** The manifest that kubeadm writes for `section`. */
  readonly generated: StaticPod
  /** The part of the ClusterConfiguration for this component. */
  readonly section: Settings
  readonly node: Found
}

/** Compares the flags. A flag with the server's address or name becomes a patch, because all servers share extraArgs. */
function flagEdits({ target, actual, generated, section, node }: Manifests, ignored: readonly string[]) {
  const [flags, defaultFlags] = [omit(podFlags(actual), ignored), omit(podFlags(generated), ignored)]
  const listed = argumentMapping(section.extraArgs)
  const changed = Object.entries(flags).filter(
    ([name, value]) => name in listed || !isSame(value, defaultFlags[name]),
  )
  const nodeSpecificFlags = changed.filter(
    ([name, value]) =>
      !isSame(value, listed[name]) &&
      (name === 'name' || String(value).includes(node.advertise ?? node.name)),
  )
  const patch = argumentList(Object.fromEntries(nodeSpecificFlags)).map(({ name, value }) => ({
    op: 'add',
    path: '/spec/containers/0/command/-',
    value: `--${name}=${value}`,
  }))
  return {
    extraArgs: Object.fromEntries(changed.filter((entry) => !nodeSpecificFlags.includes(entry))),
    patches: patch.length > 0 ? [{ target, type: 'json', patch }] : [],
    removed: Object.keys(defaultFlags).filter((name) => !(name in flags) && !(name in listed)),
  }
}

/** Returns the hostPath mounts that kubeadm does not add by default. etcd does not support extraVolumes. */
function extraVolumes({ target, actual: { spec }, generated, section }: Manifests) {
  const listed = ((section.extraVolumes ?? []) as { name: string }[]).map(({ name }) => name)
  const mounts = target === 'etcd' ? [] : (spec.containers[0].volumeMounts ?? [])
  return mounts.flatMap((mount) => {
    const { name, mountPath, readOnly, ...other } = mount
    const source = spec.volumes?.find((volume) => volume.name === name)?.hostPath
    const isDefault = !listed.includes(name) && generated.spec.volumes?.some((volume) => volume.name === name)
    const isPlain = isEmpty(other) && mounts.filter((each) => each.name === name).length === 1
    return source && isPlain && !isDefault
      ? { name, hostPath: source.path, mountPath, readOnly, pathType: source.type }
      : []
  })
}

/** Returns the pod without the command, arguments and image of its main container, and without the given volumes. */
function remainder(pod: StaticPod, volumes: readonly string[]): Settings {
  const [main, ...others] = pod.spec.containers
  const kept = <T extends { name: string }>(list: readonly T[] = []) =>
    list.filter(({ name }) => !volumes.includes(name))
  const container = {
    ...omit({ ...main }, ['command', 'args', 'image']),
    volumeMounts: kept(main.volumeMounts),
  }
  const spec = { ...pod.spec, containers: [container, ...others], volumes: kept(pod.spec.volumes) }
  return { ...omit({ ...pod }, ['status']), spec }
}

/** Removes the probe hosts, which kubeadm derives from --bind-address. Any host works if a component binds all addresses. */
const withoutProbeHosts = (pod: Settings): Settings =>
  JSON.parse(JSON.stringify(pod, (key, value) => (key === 'httpGet' ? omit(value, ['host']) : value)))

/** Returns the volumes mounted exactly at etcd's data directory. `etcd.local.dataDir` already covers them. */
function dataVolumes(pod: StaticPod): string[] {
  const mounts = pod.spec.containers[0].volumeMounts ?? []
  const dir = lastOf(podFlags(pod), 'data-dir')
  return mounts.filter(({ mountPath }) => mountPath === dir).map(({ name }) => name)
}

function etcdImage(image: string, defaultImage: string): Settings {
  const [actualParts, defaultParts] = [image, defaultImage].map(
    (each) => /^(.*)\/etcd:(.+)$/.exec(each)?.slice(1) ?? [],
  )
  return {
    ...(actualParts![0] === defaultParts![0] ? {} : { imageRepository: actualParts![0] }),
    ...(actualParts![1] === defaultParts![1] ? {} : { imageTag: actualParts![1] }),
  }
}

/** Returns the settings and patches that reproduce the actual manifest, and the edits that they cannot express (`losses`). */
export function manifestSettings(given: Manifests): {
  section: Settings
  patches: Patch[]
  losses: string[]
} {
  const { target, actual, generated, section } = given
  const file = `/etc/kubernetes/manifests/${target}.yaml`
  const [image, defaultImage] = [actual, generated].map(({ spec }) => spec.containers[0].image) as [
    string,
    string,
  ]
  const hasEtcdImage = target === 'etcd' && /\/etcd:/.test(image)
  const data = dataVolumes(actual).length > 0 ? [actual, generated].flatMap(dataVolumes) : []
  const flags = flagEdits(given, [...joinFlags, ...(data.length > 0 ? ['data-dir'] : [])])
  const volumes = extraVolumes(given)
  // Ignore volumes that only the generated manifest has: kubeadm mounts whichever CA directories exist on the host.
  const unused = (generated.spec.volumes ?? []).filter(
    ({ name }) => !actual.spec.volumes?.some((volume) => volume.name === name),
  )
  const expressed = [...data, ...[...volumes, ...unused].map(({ name }) => name)]
  const listensOnAll = ['0.0.0.0', '::'].includes(lastOf(podFlags(actual), 'bind-address') ?? '')
  const compared = (pod: StaticPod) =>
    listensOnAll ? withoutProbeHosts(remainder(pod, expressed)) : remainder(pod, expressed)
  const patch = mergePatch(compared(actual), compared(generated))
  return {
    section: {
      ...section,
      ...(hasEtcdImage ? etcdImage(image, defaultImage) : {}),
      extraArgs: flags.extraArgs,
      ...(target === 'etcd' ? {} : { extraVolumes: volumes }),
    },
    patches: [...(isEmpty(patch) ? [] : [{ target, patch }]), ...flags.patches],
    losses: [
      ...flags.removed.map((name) => `${file} lacks the flag --${name}, which kubeadm would add again`),
      ...(hasEtcdImage || image === defaultImage
        ? []
        : [`${file} has the image ${image}, not ${defaultImage}`]),
    ],
  }
}
