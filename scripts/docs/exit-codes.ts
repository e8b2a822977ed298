import { exitMeanings, exitPrecedence } from '../../runner/exit-codes.js'

/** Renders docs/exit-codes.md. */
export function exitCodesPage(): string {
  const rows = Object.entries(exitMeanings).map(([code, meaning]) => `| ${code} | ${meaning} |`)
  return `# Exit codes

| code | meaning |
|---|---|
${rows.join('\n')}

If several apply, the first of ${exitPrecedence.join(', ')} is used.

A full disk on the controller fails the task that writes there, and leaves no part of a file. If standard output or a report cannot be written,
the run goes on to its end, prints one line, and exits with 2. A closed pipe, as with \`| head\`, is no failure.
`
}
