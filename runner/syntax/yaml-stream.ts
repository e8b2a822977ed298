import { visit } from 'yaml'
import { parseDocuments } from './documents.js'

/** Returns the value of a scalar that is plain or has a tag, such as `tag:yaml.org,2002:int`. */
export type ScalarResolver = (text: string, tag: string | undefined, isKey: boolean) => unknown

/**
 * Parses the YAML documents of another program, which has its own rules for scalars. The last of two equal keys wins.
 * @throws Error that begins with `NAME:LINE:COLUMN`
 */
export function parseYamlStream(
  name: string,
  text: string,
  resolve: ScalarResolver,
): { readonly value: unknown; readonly place: () => string }[] {
  const placeOf = (offset: number): string => {
    const lines = text.slice(0, offset).split('\n')
    return `${name}:${lines.length}:${lines.at(-1)!.length + 1}`
  }
  const options = { schema: 'failsafe', merge: true, uniqueKeys: false, logLevel: 'silent' } as const
  return parseDocuments(text, options).map((document) => {
    const [error] = document.errors
    if (error) throw new Error(`${placeOf(error.pos[0])}: ${error.message}`)
    visit(document, {
      Scalar(key, node) {
        if (typeof node.value === 'string' && (node.type === 'PLAIN' || node.tag))
          node.value = resolve(node.value, node.tag, key === 'key')
      },
    })
    const place = (): string => placeOf(document.contents?.range[0] ?? 0)
    try {
      return { value: document.toJS({ maxAliasCount: 10_000 }) as unknown, place }
    } catch (cause) {
      throw new Error(`${place()}: ${(cause as Error).message}`)
    }
  })
}
