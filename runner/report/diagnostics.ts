import { type Diagnostic, formatDiagnostic, layOutDiagnostic } from '../errors.js'
import { rowLines } from './rows.js'

/** Formats a diagnostic. In a terminal of this width, its message and hint break between words. */
export function diagnosticText(diagnostic: Diagnostic, width: number | undefined): string {
  if (!width) return formatDiagnostic(diagnostic)
  return layOutDiagnostic(diagnostic, (text, indent) =>
    text.includes('\n')
      ? ' '.repeat(indent) + text
      : rowLines([{ text, indent }], undefined, width).join('\n'),
  )
}
