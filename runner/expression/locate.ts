import type { Span } from '../source.js'

/** Maps offsets in a string to a span of its source file. */
export type Locate = (start: number, end: number) => Span

/**
 * Creates a `Locate` for a YAML scalar whose value is `text` and whose source is `span`. Quotes, escapes and folding make
 * the value differ from the source. If an offset cannot be mapped, the result is the whole scalar.
 */
export function locator(text: string, span: Span): Locate {
  // Built lazily, because locations are needed only for errors.
  let locate: Locate | undefined
  return (start, end) => {
    locate ??= locatorOf(text, span)
    return locate(start, end)
  }
}

function locatorOf(text: string, span: Span): Locate {
  const source = span.file.text.slice(span.start, span.end)
  const verbatim = text === '' ? -1 : source.indexOf(text)
  if (verbatim >= 0) {
    const base = span.start + verbatim
    return (start, end) => {
      const from = Math.min(base + start, span.end)
      return { file: span.file, start: from, end: Math.max(from + 1, base + end) }
    }
  }
  return nonSpaceLocator(text, source, span)
}

/**
 * Maps offsets by counting non-whitespace characters, which folding, indentation, quotes and simple escapes preserve.
 * Falls back to the whole scalar if those characters differ between the value and the source.
 */
function nonSpaceLocator(text: string, source: string, span: Span): Locate {
  let found: { readonly inText: readonly number[]; readonly inSource: readonly number[] } | undefined
  return (start, end) => {
    found ??= {
      inText: nonSpaceOffsets(text, 0, ''),
      inSource: nonSpaceOffsets(source, ...contentOf(source)),
    }
    const { inText, inSource } = found
    const same = inText.every((offset, index) => text[offset] === source[inSource[index] ?? -1])
    const index = inText.findIndex((offset) => offset >= start)
    if (!same || index < 0) return span
    const from = span.start + inSource[index]!
    return { file: span.file, start: from, end: from + Math.max(1, end - start) }
  }
}

/** Returns the offset at which a scalar's content starts, and its quote character. */
function contentOf(source: string): [start: number, quote: string] {
  const head = /^(?:[|>][^\n]*\n|["'])/.exec(source)?.[0] ?? ''
  return [head.length, head.length === 1 ? head : '']
}

/** Returns the offsets of all non-whitespace characters. For an escape, the offset is that of the escaped character. */
function nonSpaceOffsets(text: string, start: number, quote: string): number[] {
  const offsets: number[] = []
  for (let at = start; at < text.length; at++) {
    const isEscape = (quote === "'" && text.startsWith("''", at)) || (quote === '"' && text[at] === '\\')
    if (isEscape) at++
    if (!/\s/.test(text[at] ?? ' ')) offsets.push(at)
  }
  return offsets
}
