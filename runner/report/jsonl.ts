import { type Diagnostic, formatDiagnostic, shownParts } from '../errors.js'
import { eventVersion, type Reporter, type RunEvent } from '../events.js'

/** Writes each event as one line of JSON. `v` is the format version. */
export function createJsonlReporter(write: (text: string) => void): Reporter {
  return {
    handle(event) {
      write(`${JSON.stringify({ v: eventVersion, ...event })}\n`)
    },
  }
}

/** Converts a diagnostic into an event with both the formatted text and its structured parts. */
export function diagnosticEvent(diagnostic: Diagnostic): RunEvent {
  const parts = shownParts(diagnostic)
  return { type: 'message', level: parts.severity, text: formatDiagnostic(diagnostic), diagnostic: parts }
}
