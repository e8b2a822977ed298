import { controlEscapes } from '../../syntax/escapes.js'

/** Matches one `key=value` word. Quoted strings and `{{ … }}` may contain spaces. */
const word =
  /(?:\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}|"(?:\\"|[^"\\]|\\(?!"))*"|'(?:\\'|[^'\\]|\\(?!'))*'|\\["']|[^\s"'])+/g

const escaped = /\\(?:U([\da-fA-F]{8})|u([\da-fA-F]{4})|x([\da-fA-F]{2})|([0-7]{1,3})|([\\'"abfnrtv]))/g

/**
 * Parses `a=1 b="two words"` like Ansible's `parse_kv`. It expands Python backslash escapes, then strips the quotes around
 * each value. All values are strings. It skips options among the pairs, such as the `-o` that Packer passes.
 * @returns the pairs, or undefined if a word is not a pair or a quote is unclosed
 */
export function readKeyValues(text: string): [string, string][] | undefined {
  if (text.replaceAll(word, '').trim() !== '') return undefined
  const pairs: [string, string][] = []
  for (const each of text.match(word) ?? []) {
    const decoded = decodeEscapes(each)
    const at = decoded.indexOf('=', 1)
    if (at < 0 && /^-[a-zA-Z]$/.test(decoded)) continue
    if (at < 0) return undefined
    pairs.push([decoded.slice(0, at).trim(), unquoted(decoded.slice(at + 1).trim())])
  }
  return pairs.length > 0 || text.trim() === '' ? pairs : undefined
}

function decodeEscapes(text: string): string {
  return text.replaceAll(escaped, (_, long, short, byte, octal, letter) => {
    if (letter !== undefined) return controlEscapes[letter] ?? letter
    const hexadecimal = long ?? short ?? byte
    return String.fromCodePoint(hexadecimal ? Number.parseInt(hexadecimal, 16) : Number.parseInt(octal, 8))
  })
}

function unquoted(text: string): string {
  return /^(["'])([\s\S]*)(?<!\\)\1$/.exec(text)?.[2] ?? text
}
