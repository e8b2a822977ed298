import { exitMeanings, exitPrecedence } from '../../runner/exit-codes.js'

/** Renders docs/exit-codes.md. */
export function exitCodesPage(): string {
  const rows = Object.entries(exitMeanings).map(([code, meaning]) => `| ${code} | ${meaning} |`)
  return `# Exit codes

| code | meaning |
|---|---|
${rows.join('\n')}

If several apply, the first of ${exitPrecedence.join(', ')} is used.
`
}
