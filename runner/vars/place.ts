import type { Span } from '../source.js'
import type { Node } from '../syntax/node.js'
import { parseYaml } from '../syntax/yaml.js'
import type { Variable } from './layers.js'

/** Returns the place of a variable's name, or of the last word of `path` that its value spells out. */
export function spanWithin({ origin, value }: Variable, path: readonly string[] = []): Span | undefined {
  if (!value.span) return origin.span
  const { file, start, end } = value.span
  let found: Span | undefined
  for (const word of path.filter(Boolean)) {
    const pattern = new RegExp(`(?<![\\w-])(?<!\\s#.*)${RegExp.escape(word)}(?![\\w-])`, 'g')
    pattern.lastIndex = found?.end ?? start
    const at = pattern.exec(file.text)?.index ?? end
    if (at >= end) break
    found = { file, start: at, end: at + word.length, isPublic: true }
  }
  return found ?? origin.span
}

/** Returns the value of a variable as its YAML file has it. */
export function syntaxOf({ origin: { span } }: Variable): Node | undefined {
  const find = (node: Node | undefined): Node | undefined => {
    for (const { keySpan, value } of node?.kind === 'mapping' ? node.entries : []) {
      const found = keySpan.start === span?.start ? value : find(value)
      if (found) return found
    }
    return undefined
  }
  return span && find(parseYaml(span.file, () => undefined))
}
