import { patch } from '../kubernetes/api/change.js'
import type { Kinds } from '../kubernetes/api/kinds.js'
import { list } from '../kubernetes/api/list.js'
import type { Client } from '../kubernetes/client.js'

type Deployment = Kinds['deployments']

const namespace = 'kube-system'

/** Has the size of a Deployment while tsplay has added a pod. It is a stored format: see docs/journal.md. */
const sizeAnnotation = 'tsplay.dev/former-replicas'

export const workloadName = ({ metadata }: Deployment): string => `Deployment ${namespace}/${metadata.name}`

/** Only these workloads can be packaged ones. */
export const mayBePackaged = (workload: string): boolean =>
  /^Deployment kube-system\/(coredns|traefik)$/.test(workload)

/** Whether the distribution has installed a Deployment. The user's own CoreDNS or Traefik may have the same name. */
function isPackaged(
  { metadata: { name, labels = {}, annotations = {} } }: Deployment,
  distribution: string,
): boolean {
  if (name === 'traefik')
    return distribution === 'k3s' && /^traefik-.*_up/.test(labels['helm.sh/chart'] ?? '')
  if (name !== 'coredns') return false
  return distribution === 'k3s'
    ? annotations['objectset.rio.cattle.io/owner-name'] === 'coredns'
    : annotations['meta.helm.sh/release-name'] === undefined
}

/** Whether two pods may run at once. They would share a volume, or ask for the same certificates. */
export function allowsSecondPod({ spec }: Deployment): boolean {
  const { volumes = [], containers = [] } = spec?.template?.spec ?? {}
  return (
    spec?.strategy?.type !== 'Recreate' &&
    !volumes.some((volume) => volume.persistentVolumeClaim || volume.hostPath) &&
    !containers.some(({ args = [], env = [] }) =>
      /[._]acme[._]/i.test([...args, ...env.map(({ name }) => name)].join()),
    )
  )
}

/** Lists the packaged CoreDNS and Traefik. @throws ModuleFailure */
export const readPackaged = async (client: Client, distribution: string): Promise<Deployment[]> =>
  (await list(client, 'deployments', { namespace })).filter((each) => isPackaged(each, distribution))

const resize = (
  client: Client,
  name: string,
  replicas: number | undefined,
  former: string | null,
): Promise<void> =>
  patch(
    client,
    'deployments',
    { names: [name], namespace },
    { metadata: { annotations: { [sizeAnnotation]: former } }, spec: { replicas } },
  )

/** Adds a second pod. The same patch records the former size, so that a later run finds it if this one is killed. */
export const double = (client: Client, { metadata }: Deployment): Promise<void> =>
  resize(client, metadata.name, 2, '1')

export const isDoubled = ({ metadata }: Deployment): boolean =>
  metadata.annotations?.[sizeAnnotation] !== undefined

/**
 * Undoes `double`. A size that someone has changed since then stays.
 * @param names the workloads; default: all
 * @throws ModuleFailure
 */
export async function restoreSizes(client: Client, names?: readonly string[]): Promise<void> {
  if (names?.length === 0) return
  const all = await list(client, 'deployments', {
    namespace,
    fields: ['metadata.annotations', 'spec.replicas'],
  })
  for (const deployment of all.filter(isDoubled)) {
    const { metadata, spec } = deployment
    const former = Number(metadata.annotations?.[sizeAnnotation])
    if (names?.includes(workloadName(deployment)) !== false)
      await resize(client, metadata.name, spec?.replicas === former + 1 ? former : undefined, null)
  }
}
