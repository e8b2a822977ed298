import { type ConfigLine, ConnectError } from '../../transport.js'
import { canonical, supportedKeywords } from './keywords.js'

/**
 * Parses an ssh_config file as OpenSSH does. A line is a keyword, spaces or one `=`, then words with quotes and backslashes.
 * @throws ConnectError 'config' for an unclosed quote
 */
export function parseConfig(text: string, file: string): ConfigLine[] {
  return text.split(/\r?\n/).flatMap((raw, index) => {
    const line = configLine(raw, `${file}:${index + 1}`)
    return line ? [line] : []
  })
}

/** Parses a config line or an `-o` option. Returns undefined for blank lines and comments. @throws ConnectError 'config' */
export function configLine(raw: string, place: string): ConfigLine | undefined {
  const text = raw.trim()
  const match = /^"?([^\s="#]+)"?(?:\s*=\s*|\s+|$)/.exec(text)
  if (!match) return undefined
  const keyword = canonical(match[1]!)
  const rest = text.slice(match[0].length)
  if (supportedKeywords[keyword] === 'command') return { keyword, words: rest === '' ? [] : [rest], place }
  const words = splitWords(rest)
  if (!words) throw new ConnectError('config', `${place}: a quote is not closed`)
  return { keyword, words, place }
}

/** Splits text into words, or returns undefined for an unclosed quote. `#` at the start of a word begins a comment. */
function splitWords(text: string): string[] | undefined {
  const words: string[] = []
  const pattern = /\s*(#.*$|(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\\["'\\ ]|[^\s"'])+)/gsy
  let at = 0
  for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
    at = pattern.lastIndex
    if (match[1]!.startsWith('#')) return words
    words.push(match[1]!.replace(/"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|\\(["'\\ ])/gs, unquoted))
  }
  return text.slice(at).trim() === '' ? words : undefined
}

function unquoted(_: string, double?: string, single?: string, escaped?: string): string {
  return escaped ?? (double ?? single ?? '').replace(/\\(["'\\])/g, '$1')
}
