import { diagnosticCodes } from '../../runner/diagnostic-codes.js'
import { exitMeanings, exitPrecedence } from '../../runner/exit-codes.js'
import { problemsSection } from './problem-codes.js'

/** Renders docs/errors.md. */
export function errorsPage(): string {
  const codes = Object.keys(diagnosticCodes).sort()
  return `# Errors and exit codes

## Exit codes
${Object.entries(exitMeanings)
  .map(([code, meaning]) => `- ${code}: ${meaning}\n`)
  .join('')}
If several apply, the first of ${exitPrecedence.join(', ')} is used. If standard output or a report cannot be written, the run continues, and exits with 2.
A closed pipe, as with \`| head\`, is not a failure.

## Errors in files
tsplay checks the files before it contacts a host. Each error and warning ends with a code, which \`tsplay explain CODE\` explains with an example:
${codes.map((code) => `\`${code}\``).join(', ')}.

With \`--output jsonl\`, the code, position, message and hint are the fields of \`diagnostic\` in a line of type \`message\`.

${problemsSection()}`
}
