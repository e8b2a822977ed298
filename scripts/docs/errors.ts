import { type CodeDoc, diagnosticCodes } from '../../runner/diagnostic-codes.js'
import { problemsSection } from './problem-codes.js'

/** Renders docs/errors.md. */
export function errorsPage(): string {
  const codes = Object.entries<CodeDoc>(diagnosticCodes).sort(([a], [b]) => a.localeCompare(b))
  return `# Errors and warnings

tsplay checks all files before it contacts a host. Each error and warning ends with a code:
\`\`\`
site.yaml:3:25: error: nothing defines the variable 'colour' [undefined-variable]
\`\`\`
\`tsplay explain CODE\` prints the entry of this page. With \`--output jsonl\`, the code, position, message and hint are the fields of
\`diagnostic\` in a line of type \`message\`. For later errors, see [Problems of a run](#problems-of-a-run) and [Troubleshoot](troubleshoot.md).

${codes.map(([code, doc]) => entry(code, doc)).join('\n')}
${problemsSection()}`
}

function entry(code: string, { meaning, solution, files, options, prints }: CodeDoc): string {
  const examples = Object.entries(files).map(
    ([name, text]) => `\`\`\`${name.split('.').at(-1)}\n# ${name}\n${text}\`\`\`\n`,
  )
  return `## ${code}\n${meaning}\n\n${solution}\n\n${examples.join('')}${options ? `With \`${options}\`:\n` : ''}\`\`\`\n${prints}\n\`\`\`\n`
}
