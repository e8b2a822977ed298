import { ModuleFailure } from 'tsplay'
import { outputLines } from 'tsplay/kit'
import { type Client, mustKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { heldAnnotation, keepAnnotation, protectedAnnotation } from '../kinds.js'

export const provisionerAnnotation = 'pv.kubernetes.io/provisioned-by'

const lists = ['ownerReferences', 'finalizers']
const annotations = [heldAnnotation, keepAnnotation, protectedAnnotation, provisionerAnnotation]

const headFields = [
  ['apiVersion'],
  ['kind'],
  ...['name', 'namespace', 'uid', 'deletionTimestamp', ...lists].map((key) => ['metadata', key]),
  ...annotations.map((key) => ['metadata', 'annotations', key]),
]

/** Lists all objects of some kinds with only a few fields, because the CRDs of a cluster can have many megabytes. */
export async function readHeads(
  client: Client,
  kinds: readonly string[],
  more: readonly string[] = [],
): Promise<KubeObject[]> {
  const fields = [...headFields, ...more.map((path) => path.split('.'))]
  const columns = fields.map((path) => `{.${path.map((key) => key.replaceAll('.', '\\.')).join('.')}}`)
  const format = `jsonpath={range .items[*]}${columns.join('{"\\t"}')}{"\\n"}{end}`
  const { stdout, truncated } = await mustKubectl(client, [
    'get',
    kinds.join(','),
    '--all-namespaces',
    '-o',
    format,
  ])
  if (truncated)
    throw new ModuleFailure('the cluster has too many objects to tell which ones a change would delete')
  return outputLines(stdout).map((line) => {
    const object = {}
    for (const [at, text] of line.split('\t').entries()) {
      const path = fields[at]
      if (text === '' || !path) continue
      const parent = path.slice(0, -1).reduce((inner, key) => (inner[key] ??= {}), Object(object))
      parent[path.at(-1)!] = lists.includes(path.at(-1)!) ? JSON.parse(text) : text
    }
    return object as KubeObject
  })
}
