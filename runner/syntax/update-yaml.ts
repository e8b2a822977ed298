import { isDeepStrictEqual } from 'node:util'
import { isCollection, isMap, isScalar, isSeq, parseDocument } from 'yaml'
import { isMapping } from '../json.js'
import { stringifyYaml } from './yaml.js'

/** With the failsafe schema, every scalar is written as it was read. */
const parse = (text: string) => parseDocument(text, { schema: 'failsafe', logLevel: 'silent' })
const nodeOf = (value: unknown): unknown => parse(stringifyYaml(value)).contents

/** Items of a list are the same if they are equal, or have the same `name`. */
const isSameItem = (a: unknown, b: unknown): boolean =>
  isDeepStrictEqual(a, b) || (isMapping(a) && isMapping(b) && a.name !== undefined && a.name === b.name)

function update(node: unknown, before: unknown, after: unknown): unknown {
  if (isDeepStrictEqual(before, after)) return node
  if (isCollection(node) && node.items.length === 0) node.flow = false
  if (isMap(node) && isMapping(before) && isMapping(after)) {
    for (const key of Object.keys(before)) if (!(key in after)) node.delete(key)
    for (const [key, value] of Object.entries(after)) {
      const pair = node.items.find((item) => isScalar(item.key) && item.key.value === key)
      if (pair) pair.value = update(pair.value, before[key], value)
      else if (!isDeepStrictEqual(before[key], value)) node.set(key, nodeOf(value))
    }
    return node
  }
  if (isSeq(node) && Array.isArray(before) && Array.isArray(after)) {
    const unused = before.map((value, index) => ({ value, node: node.items[index] }))
    node.items = after.map((value) => {
      const index = unused.findIndex((item) => isSameItem(item.value, value))
      const [old] = index < 0 ? [] : unused.splice(index, 1)
      return old ? update(old.node, old.value, value) : nodeOf(value)
    })
    return node
  }
  const { comment, commentBefore } = (node ?? {}) as { comment?: string; commentBefore?: string }
  return Object.assign(nodeOf(after) as object, { comment, commentBefore })
}

/**
 * Changes a YAML text whose data is `before`, so that its data is `after`. Comments and unchanged values stay as they are written.
 * A change of a value with an anchor also changes its aliases, so the caller must check the result.
 */
export function updateYaml(text: string, before: unknown, after: unknown): string {
  const document = parse(text)
  if (document.contents === null) return `${text.replace(/(?<=[^\n])$/, '\n')}${stringifyYaml(after)}`
  if (/^\s*\{/.test(text) && !/(^|\s)#/.test(text)) return stringifyYaml(after)
  document.contents = update(document.contents, before, after) as typeof document.contents
  return document.toString({ lineWidth: 0, indentSeq: !/^- /m.test(text) })
}
