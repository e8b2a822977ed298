import type { YAMLParseError } from 'yaml'
import type { Diagnostic } from '../errors.js'
import type { SourceFile } from '../source.js'

/** Converts a parser error into a diagnostic for playbook authors, with a hint for common mistakes. */
export function explainYamlError(error: YAMLParseError, file: SourceFile): Diagnostic {
  const [start, end] = error.pos
  const from = file.text.lastIndexOf('\n', start - 1) + 1
  const to = file.text.indexOf('\n', start)
  const line = file.text.slice(from, to < 0 ? undefined : to)
  const tab = /^ *\t/.exec(line)
  if (tab) {
    const at = from + tab[0].length - 1
    const message = 'a tab cannot indent in YAML'
    return { code: 'yaml', message, span: { file, start: at, end: at + 1 }, hint: 'write spaces' }
  }
  const space = /(?:^[ -]*|:)\u00a0/.exec(line)
  if (space) {
    const at = from + space[0].length - 1
    const message = 'YAML does not read a no-break space (U+00A0) as a space'
    return { code: 'yaml', message, span: { file, start: at, end: at + 1 }, hint: 'write a normal space' }
  }
  const message =
    error.code === 'RESOURCE_EXHAUSTION' ? 'nested too deeply to be read' : withoutQuote(error.message)
  return {
    code: 'yaml',
    message,
    span: { file, start, end: Math.max(end, start + 1) },
    hint: quotingHint(line, message),
  }
}

/** These messages of the parser end with the text, which may be a password. */
const withoutQuote = (message: string): string =>
  /^(Block scalar header includes extra characters|Invalid escape sequence|Could not resolve tag|Not a YAML token|Unexpected \S+ token in YAML \w+)/.exec(
    message,
  )?.[0] ?? message

function quotingHint(line: string, message: string): string | undefined {
  if (line.includes('<%'))
    return 'quote the value that contains <% … %>: YAML splits it at commas and brackets'
  if (line.includes('{{')) return 'a value that begins with {{ needs quotes; a template is written <%= … %>'
  if (message.startsWith('Unexpected flow-')) return 'quote values that contain a bracket, a brace or a comma'
  if (/: .*: /.test(line)) return 'quote values that contain a colon and a space'
  return undefined
}
