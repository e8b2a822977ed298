import { stringify } from 'yaml'

const range = (length: number): number[] => Array.from({ length }, (_, index) => index)

function schemaOf(depth: number, path: string): object {
  const description = `The setting ${path} of the operator.\nIt is optional, and a change restarts the pods.\n`
  if (depth === 0) return { description, type: 'string' }
  const properties = range(7).map((index) => [`field${index}`, schemaOf(depth - 1, `${path}.field${index}`)])
  return { description, type: 'object', properties: Object.fromEntries(properties) }
}

const crdOf = (index: number): object => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `samples${index}.bench.example.com` },
  spec: {
    group: 'bench.example.com',
    scope: 'Namespaced',
    names: { kind: `Sample${index}`, plural: `samples${index}` },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: schemaOf(3, 'spec') } } },
      },
    ],
  },
})

/** Returns 5 MB of CRDs, which are also most of the manifests of real operators. */
export function largeManifest(): string {
  let text = ''
  for (let index = 0; text.length < 5_000_000; index++) text += `---\n${stringify(crdOf(index))}`
  return text
}
