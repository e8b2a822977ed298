import {
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml'
import { maxDepth } from '../json.js'

/** Returns the value of a scalar that is plain or has a tag, such as `tag:yaml.org,2002:int`. An error that it throws gets the scalar's place. */
export type ScalarResolver = (text: string, tag: string | undefined, isKey: boolean) => unknown

const absent = -1

/** `js-yaml` and `yaml` disagree about some text with these parts. */
const disputed = [
  /\r(?!\n)/,
  /\ufeff/,
  /^(\t|\.\.\.)/m, // a tab or the end of a document
  /^[ \t:-]*\?\s/m, // an explicit key
  /\\\r?\n[ \t]*\r?\n/, // an empty line after an escaped line break
  /\n[ \t]+$/,
  /^\s*(#[^\n]*\n\s*)*[ \t](%|---)/, // an indented start
]

function refuse(): never {
  throw new Error('the YAML is not simple')
}

/**
 * Parses YAML several times faster than `parseDocuments`, but only the usual kind: mappings without tags, anchors, merges
 * or complex keys. Returns undefined for other text, and for errors.
 */
export function parseSimpleYaml(text: string, resolve: ScalarResolver): unknown[] | undefined {
  if (disputed.some((part) => part.test(text))) return undefined
  try {
    return documentsOf(parseEvents(text, { maxDepth }), text, resolve)
  } catch {
    return undefined
  }
}

function documentsOf(events: readonly Event[], text: string, resolve: ScalarResolver): unknown[] {
  let at = 0
  const isOpen = (): boolean => events[at]!.type !== EVENT_ID.POP

  /** js-yaml accepts a key that follows a quoted value on the same line. */
  const beginsLine = (key: Event): boolean =>
    'valueStart' in key &&
    /^ *["']?$/.test(text.slice(text.lastIndexOf('\n', key.valueStart) + 1, key.valueStart))

  function scalar(event: ScalarEvent, isKey: boolean, isInFlow: boolean): unknown {
    const value = getScalarValue(text, event)
    if (event.style === SCALAR_STYLE.PLAIN)
      return (value === '' && (isKey || isInFlow)) || (isKey && value === '<<')
        ? refuse()
        : resolve(value, undefined, isKey)
    const isBlock = event.style === SCALAR_STYLE.LITERAL_BLOCK || event.style === SCALAR_STYLE.FOLDED_BLOCK
    // The parsers also disagree about blank lines at the end of a block.
    const end = isBlock ? value.slice(value.trimEnd().length) : ''
    return isBlock && (end === value || /\n[ \t]/.test(end)) ? refuse() : value
  }

  function node(isKey: boolean, isInFlow: boolean): unknown {
    const event = events[at++]!
    if (!('tagStart' in event) || event.tagStart !== absent || event.anchorStart !== absent) refuse()
    if (event.type === EVENT_ID.SCALAR) return scalar(event, isKey, isInFlow)
    if (isKey) refuse()
    const isFlow = event.style === COLLECTION_STYLE.FLOW
    const value = event.type === EVENT_ID.SEQUENCE ? sequence(isFlow) : mapping(isFlow)
    at++
    return value
  }

  function sequence(isFlow: boolean): unknown[] {
    const items: unknown[] = []
    while (isOpen()) items.push(node(false, isFlow))
    return items
  }

  function mapping(isFlow: boolean): Record<string, unknown> {
    const entries: Record<string, unknown> = {}
    for (let isFirst = true; isOpen(); isFirst = false) {
      if (!isFirst && !isFlow && !beginsLine(events[at]!)) refuse()
      const key = node(true, isFlow)
      if (typeof key !== 'string' || key === '__proto__') refuse()
      entries[key] = node(false, isFlow)
    }
    return entries
  }

  const documents: unknown[] = []
  for (; at < events.length; at++) {
    const [start, root] = [events[at++]!, events[at]!]
    const isEmpty = root.type === EVENT_ID.SCALAR && root.valueStart === absent
    if (start.type !== EVENT_ID.DOCUMENT || start.directives.length > 0) refuse()
    documents.push(isEmpty || root.type === EVENT_ID.MAPPING ? node(false, false) : refuse())
  }
  return documents
}
