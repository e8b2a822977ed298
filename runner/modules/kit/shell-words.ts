import { quote } from '../../transport/quote.js'
import { splitShellWords, WordsError } from '../../transport/shell-words.js'

export { splitShellWords, WordsError }

/** Returns whether the text has at least one word and no unclosed quote. */
export function isCommand(text: string): boolean {
  try {
    return splitShellWords(text).length > 0
  } catch (error) {
    if (error instanceof WordsError) return false
    throw error
  }
}

/** Quotes and joins words into a shell line that `eval` splits back into the same words. */
export function joinWords(words: readonly string[]): string {
  return words.map((word) => quote(word).toString('utf8')).join(' ')
}

const variable = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/
const home = /^~[\w.-]*(?:\/|$)/

/**
 * Like `joinWords`, but lets the shell expand what Ansible's `command` expands: `$NAME` and `${NAME}` if NAME is set, and a
 * leading `~` or `~user`. Expanded values are not split into words.
 */
export function joinExpandedWords(words: readonly string[]): string {
  return words
    .map((word) => {
      const [tilde = ''] = home.exec(word) ?? []
      // `split` yields repeating triples: literal text, an unbraced name and a braced name.
      const parts = word.slice(tilde.length).split(variable)
      const text = parts.map((part, at) => {
        if (at % 3 === 0) return part && joinWords([part])
        if (part === undefined) return ''
        return at % 3 === 1 ? `"\${${part}-\\$${part}}"` : `"\${${part}-\\\${${part}\\}}"`
      })
      return tilde + text.join('') || "''"
    })
    .join(' ')
}
