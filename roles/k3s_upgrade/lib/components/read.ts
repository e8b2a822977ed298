import { gunzipSync } from 'node:zlib'
import { outputLines } from 'tsplay/kit'
import { type Client, getObjects, kubectlFailure, runKubectl } from 'tsplay/roles/kube_modules/lib/client.js'
import { readDefinitions } from 'tsplay/roles/kube_modules/lib/definitions.js'
import { inNamespace, type KubeObject, labelOf } from 'tsplay/roles/kube_modules/lib/manifest.js'
import type { Removal } from './plan.js'

/** Lists the objects of a resource, each with the value of a JSONPath. An unknown resource has none. */
async function list(
  client: Client,
  resource: string,
  path = '',
  selection = ['--all-namespaces'],
): Promise<{ label: string; value: string }[]> {
  const columns = `{range .items[*]}{.kind}|{.metadata.namespace}|{.metadata.name}|${path}{"\\n"}{end}`
  const completed = await runKubectl(client, ['get', resource, ...selection, '-o', `jsonpath=${columns}`])
  if (completed.stderr.includes("the server doesn't have a resource type")) return []
  if (completed.code !== 0 || completed.truncated) throw kubectlFailure('get', completed)
  return outputLines(completed.stdout)
    .filter(Boolean)
    .map((line) => {
      const [kind, namespace, name, value = ''] = line.split('|')
      return { label: `${kind} ${namespace && `${namespace}/`}${name}`, value }
    })
}

/** Returns the objects that Helm deletes with a HelmChart. It obeys `keep` only in the stored manifest. */
async function releaseObjects(client: Client, { metadata, spec }: KubeObject): Promise<KubeObject[]> {
  const namespace = (spec as { targetNamespace?: string }).targetNamespace ?? metadata.namespace!
  const read = (path: string, more = '') =>
    list(client, 'secrets', path, [
      `--namespace=${namespace}`,
      `--selector=owner=helm,name=${metadata.name}${more}`,
    ])
  const last = Math.max(0, ...(await read('{.metadata.labels.version}')).map(({ value }) => Number(value)))
  const [stored] = await read('{.data.release}', `,version=${last}`)
  if (!stored) return []
  const { manifest } = JSON.parse(gunzipSync(Buffer.from(atob(stored.value), 'base64')).toString())
  // Traefik's Deployment has a key twice.
  return readDefinitions(
    manifest.replace(/^spec:\n(?:(?: .*)?\n)*/gm, ''),
    `the release ${metadata.name}`,
  ).filter(({ metadata }) => metadata.annotations?.['helm.sh/resource-policy'] !== 'keep')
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
  const live =
    inFiles.length > 0
      ? await getObjects(
          client,
          inFiles.map((object) => inNamespace(object, 'default')),
        )
      : []
  const applied = live.flatMap((object) =>
    object?.metadata.annotations?.['objectset.rio.cattle.io/owner-gvk']?.endsWith('Kind=Addon') ? object : [],
  )
  const objects = [...applied]
  for (const chart of applied.filter(({ kind }) => kind === 'HelmChart'))
    objects.push(...(await releaseObjects(client, chart)))
  const own = objects.map(labelOf)
  const lost = objects
    .filter(({ kind }) => ['Namespace', 'PersistentVolume', 'PersistentVolumeClaim'].includes(kind))
    .map(labelOf)
  for (const { metadata } of objects.filter(({ kind }) => kind === 'CustomResourceDefinition'))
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
