import type { Diagnostic } from '../errors.js'
import type { SourceFile } from '../source.js'

const count = (text: string, pattern: RegExp): number => text.length - text.replace(pattern, '').length

/** Detects CR-only line endings. Such a file would parse as one line, and a leading comment would hide all of it. */
export function lineEndProblem(file: SourceFile, code: Diagnostic['code']): Diagnostic | undefined {
  const { text } = file
  if (!text.includes('\r') || count(text, /\r(?!\n|$)/g) <= count(text, /\n(?!$)/g)) return undefined
  return {
    code,
    message: `the lines of ${file.path} end with CR alone`,
    hint: "convert them to LF: tr '\\r' '\\n' <FILE >NEW_FILE",
  }
}
