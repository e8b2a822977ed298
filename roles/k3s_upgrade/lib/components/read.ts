import { outputLines } from 'tsplay/kit'
import { isCrd, isData, isHelmChart, isKeptByHelm, releaseOf } from 'tsplay/roles/kube_addons/lib/kinds.js'
import { readReleases } from 'tsplay/roles/kube_addons/lib/state/releases.js'
import { type Client, getObjects, kubectlFailure, runKubectl } from 'tsplay/roles/kube_modules/lib/client.js'
import { type KubeObject, labelOf } from 'tsplay/roles/kube_modules/lib/manifest.js'
import type { Removal } from './plan.js'

/** Lists the objects of a resource, each with the value of a JSONPath. An unknown resource has none. */
async function list(
  client: Client,
  resource: string,
  path = '',
): Promise<{ label: string; value: string }[]> {
  const columns = `{range .items[*]}{.kind}|{.metadata.namespace}|{.metadata.name}|${path}{"\\n"}{end}`
  const completed = await runKubectl(client, [
    'get',
    resource,
    '--all-namespaces',
    '-o',
    `jsonpath=${columns}`,
  ])
  if (completed.stderr.includes("the server doesn't have a resource type")) return []
  if (completed.code !== 0 || completed.truncated) throw kubectlFailure('get', completed)
  return outputLines(completed.stdout)
    .filter(Boolean)
    .map((line) => {
      const [kind, namespace, name, value = ''] = line.split('|')
      return { label: `${kind} ${namespace && `${namespace}/`}${name}`, value }
    })
}

const existing = async (client: Client, objects: readonly KubeObject[]): Promise<KubeObject[]> =>
  objects.length > 0 ? (await getObjects(client, objects)).filter((live) => live !== undefined) : []

/** The resource that uses a component, the field that tells it, and the values that do. `own` has the component's objects. */
type Usage = readonly [
  resource: string,
  path?: string,
  uses?: (value: string, own: readonly string[]) => boolean,
]

const usages = new Map<string, Usage>([
  ['helm-controller', ['helmcharts.helm.cattle.io']],
  [
    'local-storage',
    [
      'persistentvolumeclaims',
      '{.spec.storageClassName}',
      (name, own) => own.includes(`StorageClass ${name}`),
    ],
  ],
  [
    'metrics-server',
    ['horizontalpodautoscalers', '{.spec.metrics[*].type}', (types) => types.includes('Resource')],
  ],
  ['network-policy', ['networkpolicies.networking.k8s.io']],
  ['runtimes', ['pods', '{.spec.runtimeClassName}', (name, own) => own.includes(`RuntimeClass ${name}`)]],
  ['servicelb', ['services', '{.spec.type}{.spec.loadBalancerClass}', (type) => type === 'LoadBalancer']],
  [
    'traefik',
    [
      'ingresses.networking.k8s.io',
      '{.spec.ingressClassName}',
      (name, own) => name === '' || own.includes(`IngressClass ${name}`),
    ],
  ],
])

/** Asks the API what k3s deletes with the objects in the manifests of a component, and what uses the component. */
export async function readRemoval(
  client: Client,
  component: string,
  inFiles: readonly KubeObject[],
): Promise<Removal['found']> {
  const applied = (await existing(client, inFiles)).filter(({ metadata }) =>
    metadata.annotations?.['objectset.rio.cattle.io/owner-gvk']?.endsWith('Kind=Addon'),
  )
  const releases = await readReleases(client, applied.filter(isHelmChart).map(releaseOf))
  const installed = releases.flatMap((release) => release.objects()).filter((object) => !isKeptByHelm(object))
  const objects = [...applied, ...(await existing(client, installed))]
  const own = objects.map(labelOf)
  const lost = objects.filter((object) => isData(object) && !isCrd(object)).map(labelOf)
  for (const { metadata } of objects.filter(isCrd))
    lost.push(
      ...(await list(client, metadata.name))
        .map(({ label }) => label)
        .filter((label) => !own.includes(label)),
    )
  const [resource, path, uses] = usages.get(component) ?? []
  const candidates = resource === undefined ? [] : await list(client, resource, path)
  return {
    own,
    lost,
    users: candidates.filter(({ value }) => uses?.(value, own) ?? true).map(({ label }) => label),
  }
}
