import { claimsOf, fullName } from '../../kubernetes/api/fields.js'
import type { Pod } from '../../kubernetes/api/kinds.js'
import type { Located, Survey } from './survey.js'

/** Volumes that pods mount together, so that they must be on one node, and be copied at one moment. */
export interface Group<V extends Located = Located> {
  readonly volumes: readonly V[]
  readonly pods: readonly Pod[]
  /** The pods that Deployments and StatefulSets create for them, also if there is none now. */
  readonly templates: readonly Pod[]
  /** Such as `StatefulSet shop/db`. */
  readonly workloads: readonly string[]
}

type Tenants = Pick<Survey, 'pods' | 'workloads' | 'controllers'>

/** Returns the pods that a controller would create for these PVCs. A StatefulSet calls them TEMPLATE-NAME-ORDINAL. */
function templatesOf(
  controller: Survey['controllers'][number],
  ordinals: ReadonlyMap<string, readonly string[]>,
): Pod[] {
  const { metadata, spec = {} } = controller
  const stems = (spec.volumeClaimTemplates ?? []).map((each) => `${each.metadata.name}-${metadata.name}`)
  const numbers = new Set(stems.flatMap((stem) => ordinals.get(`${metadata.namespace}/${stem}`) ?? []))
  return (stems.length > 0 ? [...numbers] : ['0']).map((number) => ({
    kind: 'Pod',
    metadata: { ...metadata, labels: spec.template?.metadata?.labels ?? {} },
    spec: {
      ...spec.template?.spec,
      volumes: [
        ...(spec.template?.spec?.volumes ?? []),
        ...stems.map((stem) => ({ persistentVolumeClaim: { claimName: `${stem}-${number}` } })),
      ],
    },
  }))
}

/** Divides volumes into the smallest groups that no pod crosses. */
export function groupsOf<V extends Located>(
  volumes: readonly V[],
  { pods, workloads, controllers }: Tenants,
): Group<V>[] {
  type Growing = { [Key in keyof Group<V>]: Group<V>[Key][number][] }
  const groups = new Map(
    volumes.map((volume): [V, Growing] => [
      volume,
      { volumes: [volume], pods: [], templates: [], workloads: [] },
    ]),
  )
  const byClaim = new Map(volumes.flatMap((volume) => (volume.released ? [] : [[volume.claim, volume]])))
  const add = (pod: Pod, key: 'pods' | 'templates', workload: string | undefined): void => {
    const [group, ...others] = new Set(
      claimsOf(pod).flatMap((claim) => groups.get(byClaim.get(claim)!) ?? []),
    )
    if (!group) return
    for (const other of others) {
      group.volumes.push(...other.volumes)
      group.pods.push(...other.pods)
      group.templates.push(...other.templates)
      group.workloads.push(...other.workloads)
      for (const volume of other.volumes) groups.set(volume, group)
    }
    group[key].push(pod)
    if (workload) group.workloads.push(workload)
  }
  const owners = new Map(
    workloads.values().flatMap(({ name, pods: own }) => own.map((pod) => [pod, name] as const)),
  )
  for (const pod of pods) add(pod, 'pods', owners.get(pod))
  const ordinals = new Map<string, string[]>()
  for (const claim of byClaim.keys()) {
    const [, stem, number] = /^(.*)-(\d+)$/.exec(claim ?? '') ?? []
    if (stem) ordinals.getOrInsert(stem, []).push(number!)
  }
  for (const controller of controllers)
    for (const pod of templatesOf(controller, ordinals))
      add(pod, 'templates', `${controller.kind} ${fullName(controller)}`)
  return [...new Set(groups.values())].map((group) => ({
    ...group,
    workloads: [...new Set(group.workloads)],
  }))
}

/** Returns the PVCs of generic ephemeral volumes, which end with their pods. */
export const ephemeralClaims = (pods: readonly Pod[]): Set<string> =>
  new Set(
    pods.flatMap((pod) =>
      (pod.spec?.volumes ?? []).flatMap(({ name, ephemeral }) =>
        ephemeral ? `${fullName(pod)}-${name}` : [],
      ),
    ),
  )

/** Returns the volumes whose directory is that of another volume on the node, is inside it, or has it inside. */
export function overlapping(volumes: readonly Located[]): Set<string> {
  const keyOf = ({ nodes }: Located, path: string): string => `${nodes} ${path}`
  const owners = Map.groupBy(volumes, (volume) => keyOf(volume, volume.path ?? volume.name))
  const found = new Set<string>()
  for (const volume of volumes)
    for (let path = volume.path ?? ''; path.includes('/'); path = path.slice(0, path.lastIndexOf('/')))
      for (const other of owners.get(keyOf(volume, path)) ?? [])
        if (other !== volume) found.add(other.name).add(volume.name)
  return found
}
