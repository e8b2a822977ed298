import { outputLines } from 'tsplay/kit'
import { type Client, kubectlFailure, runKubectl } from '../../../kubernetes/client.js'
import type { KubeObject } from '../../../kubernetes/manifest.js'
import { isCrd, isData, isRelease } from '../../../objects/kinds.js'
import { cascadeOf } from '../../../objects/plan/cascade.js'
import { Cluster } from '../../../objects/state/cluster.js'
import { readDependents, readMore } from '../../../objects/state/survey.js'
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
  const cluster = new Cluster()
  await readMore(client, cluster, inFiles)
  const applied = cluster
    .all()
    .filter(({ metadata }) =>
      metadata.annotations?.['objectset.rio.cattle.io/owner-gvk']?.endsWith('Kind=Addon'),
    )
  await readDependents(client, cluster, applied)
  const objects = [...new Set([...applied, ...applied.flatMap(cascadeOf(cluster))])].filter(
    (object) => !isRelease(object),
  )
  const isOwn = cluster.indexOf([...applied, ...applied.flatMap(cluster.renderedBy)])
  const own = objects.filter(isOwn).map(cluster.labelOf)
  const lost = objects.filter((object) => isData(object) && !isCrd(object)).map(cluster.labelOf)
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
