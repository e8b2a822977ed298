/** The text cannot be split into words, for example because of an unclosed quote. */
export class WordsError extends Error {}

/** A word with its start and end offsets. */
export interface ShellWord {
  readonly text: string
  readonly start: number
  readonly end: number
}

/**
 * Splits text into words like Python's `shlex.split`, which Ansible uses: POSIX quoting rules, but no expansion.
 * With `comments`, `#` starts a comment even inside a word.
 * @throws WordsError
 */
export function readShellWords(line: string, { comments = false } = {}): ShellWord[] {
  const words: ShellWord[] = []
  const ends = comments ? /[\s#]/ : /\s/
  let at = 0
  while (at < line.length) {
    while (/\s/.test(line[at] ?? '')) at++
    if (at >= line.length || (comments && line[at] === '#')) return words
    const start = at
    let text = ''
    while (at < line.length && !ends.test(line[at]!)) {
      const piece = readPiece(line, at)
      text += piece.text
      at = piece.end
    }
    words.push({ text, start, end: at })
  }
  return words
}

export const splitShellWords = (text: string): string[] => readShellWords(text).map((word) => word.text)

function readPiece(line: string, at: number): { text: string; end: number } {
  const character = line[at]!
  if (character === "'" || character === '"') return readQuoted(line, at + 1, character)
  if (character !== '\\') return { text: character, end: at + 1 }
  if (at + 1 >= line.length) throw new WordsError('a backslash at the end escapes nothing')
  return { text: line[at + 1]!, end: at + 2 }
}

function readQuoted(line: string, from: number, quote: string): { text: string; end: number } {
  let text = ''
  for (let at = from; at < line.length; at++) {
    if (line[at] === quote) return { text, end: at + 1 }
    const next = line[at + 1]
    if (quote === '"' && line[at] === '\\' && (next === '"' || next === '\\')) at++
    text += line[at]
  }
  throw new WordsError(`the quote ${quote} is not closed`)
}
