import type { Report } from '../../errors.js'
import type { Span } from '../../source.js'
import { type Compiled, namesOf, type Scope } from '../compiled.js'
import { compileAt } from '../javascript/compile.js'
import { explainError } from '../javascript/run.js'
import type { Locate } from '../locate.js'
import { printable } from './printable.js'

/** A `<%= … %>` tag, with the offsets of the tag and of its code. */
interface OutputTag {
  readonly start: number
  readonly end: number
  readonly codeStart: number
  readonly code: string
}

/**
 * Returns the tags of a string if all are plain `<%= … %>` tags, without escapes, whitespace trimming or statements.
 * Most strings in a playbook qualify and can bypass EJS.
 */
export function plainOutputTags(text: string): OutputTag[] | undefined {
  const outputTags: OutputTag[] = []
  for (let at = 0; ;) {
    const start = text.indexOf('<%', at)
    const close = text.indexOf('%>', at)
    if (start < 0) return close < 0 && outputTags.length > 0 ? outputTags : undefined
    const codeStart = start + 3
    const inner = text.indexOf('<%', codeStart)
    const isPlain = text[start + 2] === '=' && close >= codeStart && (inner < 0 || inner > close)
    if (!isPlain || '-_%'.includes(text[close - 1]!)) return undefined
    outputTags.push({ start, end: close + 2, codeStart, code: text.slice(codeStart, close) })
    at = close + 2
  }
}

/**
 * Compiles a string that contains only plain output tags.
 * @returns `undefined` after reporting all errors, if there are any
 */
export function compileOutputTags(
  text: string,
  outputTags: readonly OutputTag[],
  span: Span,
  locate: Locate,
  report: Report,
): Compiled | undefined {
  const parts = outputTags.map((print) => compileOutputTag(print, locate, report))
  if (parts.includes(undefined)) return undefined
  const pieces = parts as readonly Compiled[]
  const texts = outputTags.map(({ start }, index) =>
    text.slice(index === 0 ? 0 : outputTags[index - 1]!.end, start),
  )
  const rest = text.slice(outputTags.at(-1)!.end)
  return {
    names: namesOf(pieces),
    span,
    place: (name) => pieces.find((piece) => piece.names.has(name))?.place?.(name),
    evaluate: (scope) =>
      pieces.map((piece, index) => texts[index]! + String(piece.evaluate(scope))).join('') + rest,
  }
}

function compileOutputTag(print: OutputTag, locate: Locate, report: Report): Compiled | undefined {
  const tag = locate(print.start, print.end)
  const code = print.code.replace(/;\s*$/, '')
  const locateInCode: Locate = (start, end) => locate(print.codeStart + start, print.codeStart + end)
  const compiled = compileAt(code, tag, locateInCode, report)
  if (!compiled) return undefined
  const { evaluate } = compiled
  return Object.assign(compiled, {
    evaluate: (scope: Scope) => {
      const value = evaluate(scope)
      try {
        return printable(value)
      } catch (error) {
        throw explainError(error, code, tag)
      }
    },
  })
}
