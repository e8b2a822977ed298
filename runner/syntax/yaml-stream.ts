import { visit } from 'yaml'
import { maxLength } from '../json.js'
import { parseDocuments } from './documents.js'
import { parseSimpleYaml, type ScalarResolver } from './simple-yaml.js'

interface ParsedDocument {
  readonly value: unknown
  /** Returns `NAME:LINE:COLUMN`. It may parse the text again, so call it only for an error. */
  readonly place: () => string
}

/** The length from which the faster parser is tried. */
const largeLength = 32_000

/**
 * Parses the YAML documents of another program, which has its own rules for scalars. The last of two equal keys wins.
 * @throws Error that begins with `NAME:LINE:COLUMN`
 */
export function parseYamlStream(name: string, text: string, resolve: ScalarResolver): ParsedDocument[] {
  const parse = () => parseWithPlaces(name, text, resolve)
  const values =
    text.length >= largeLength && text.length <= maxLength ? parseSimpleYaml(text, resolve) : undefined
  return values?.map((value, at) => ({ value, place: () => parse()[at]!.place() })) ?? parse()
}

function parseWithPlaces(name: string, text: string, resolve: ScalarResolver): ParsedDocument[] {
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
