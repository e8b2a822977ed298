import type { Row, ShownProblem } from '../events.js'
import { oneLine, type Paint, sanitize, shortLocation } from './format.js'

const markStyles = {
  '+': 'green',
  '~': 'yellow',
  '-': 'red',
  '?': 'magenta',
  '!': 'red',
  '✔': 'green',
  '✖': 'red',
} as const

export const indented = (rows: readonly Row[], by = 2): Row[] =>
  rows.map((row) => ({ ...row, indent: (row.indent ?? 0) + by }))

/** Breaks text between words. A word that is too long, such as a path, stays whole. */
function wrapped(text: string, first: number, others: number): string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < (lines.length > 1 ? others : first))
      lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}

/** Breaks a line that is already formatted, below its own indentation. */
export function wrappedLine(line: string, width = Number.POSITIVE_INFINITY): string[] {
  const text = line.trimStart()
  const indent = line.length - text.length
  return wrapped(text, width - indent, width - indent - 2).map(
    (part, at) => ' '.repeat(at > 0 ? indent + 2 : indent) + part,
  )
}

/** Formats rows for a terminal of this width. Without one, each row is one line. */
export function rowLines(
  rows: readonly Row[],
  paint: Paint = (_, text) => text,
  width = Number.POSITIVE_INFINITY,
): string[] {
  return rows.flatMap(({ indent = 0, mark, text, isVerbatim }) => {
    const head = `${' '.repeat(indent)}${mark ? `${paint(markStyles[mark], mark)} ` : ''}`
    if (isVerbatim)
      return sanitize(text)
        .split('\n')
        .map((line) => `${head}${line}`)
    const lines = wrapped(oneLine(text), width - indent - (mark ? 2 : 0), width - indent - 2)
    return lines.map((line, at) => `${at === 0 ? head : ' '.repeat(indent + 2)}${line}`)
  })
}

/** Keeps the indentation of a message. Lines that are indented below a colon are a log, or settings to copy. */
function textRows(message: string): Row[] {
  let blockDepth = Number.POSITIVE_INFINITY
  return message
    .trimEnd()
    .split('\n')
    .map((line, at) => {
      const text = line.trimStart()
      const depth = line.length - text.length
      const isVerbatim = depth > blockDepth
      if (!isVerbatim) blockDepth = text.endsWith(':') ? depth : Number.POSITIVE_INFINITY
      return { text, indent: at > 0 ? depth + 2 : 0, isVerbatim }
    })
}

/** Lays out a problem: its place and cause, the line of the user's file, and then the remedies. */
export function problemRows({ cause, at, frame, remedies }: ShownProblem, label = ''): Row[] {
  return [
    ...textRows(`${at ? `${shortLocation(at)}: ` : ''}${label}${cause}`),
    ...(frame ? [{ text: frame, isVerbatim: true }] : []),
    ...remedies.flatMap(({ text, lines = [], command }) => {
      const copied = [...lines, ...(command === undefined ? [] : [command])]
      return [
        ...indented(textRows(`${text}${copied.length > 0 ? ':' : ''}`)),
        ...copied.map((line) => ({ text: line, indent: 4, isVerbatim: true })),
      ]
    }),
  ]
}
