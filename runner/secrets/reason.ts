import { formsOf } from './forms.js'
import { minSecretLength } from './matcher.js'
import { textsOf } from './redact.js'

/** The messages of the operating system, which tell why a program failed and nothing about its input. */
const systemErrors = [
  'No such file or directory',
  'Permission denied',
  'Operation not permitted',
  'Read-only file system',
  'No space left on device',
  'Disk quota exceeded',
  'Is a directory',
  'Not a directory',
  'Connection refused',
  'Connection timed out',
  'No route to host',
  'command not found',
]

/** Returns the first message of the operating system that a text contains, as a list of at most one. */
export const systemErrorIn = (text: string): string[] =>
  systemErrors.filter((error) => text.toLowerCase().includes(error.toLowerCase())).slice(0, 1)

const word = /[\p{L}\p{N}]+/gu
const anyOf = (texts: readonly string[]): string =>
  [...texts]
    .sort((a, b) => b.length - a.length)
    .map(RegExp.escape)
    .join('|')

/** A longer value is not searched as a whole. Its words are. */
const maxValueLength = 1000

/** What a task has handled, and a message may therefore quote. */
export interface TaskData {
  /** Its arguments, its environment and the files of the controller. */
  readonly given: unknown[]
  /** The output of its scripts. */
  readonly printed: unknown[]
  /** The text of its scripts, which contains no values. */
  readonly scripts: string[]
}

const wordsOf = (texts: readonly string[]): Set<string> => new Set(texts.join('\n').toLowerCase().match(word))

/**
 * Masks each given value in a message, and each word of the data, because the message may shorten or rewrite a value.
 * A printed word stays if it is in the script that has printed it.
 * @param kept texts that stay although the data contains them
 */
export function maskData(
  message: string,
  { given, printed, scripts }: TaskData,
  kept: readonly string[],
): string {
  const texts = textsOf(given).filter(Boolean)
  const values = texts.filter((text) => text.length <= maxValueLength && !kept.includes(text))
  const forms = values.flatMap((text) => formsOf(text).map((form) => form.text))
  const quoted = [...values, ...forms.filter((form) => form.length >= minSecretLength)].filter((form) =>
    message.includes(form),
  )
  const value = new RegExp(`(?<![\\p{L}\\p{N}])(?:${anyOf(quoted) || '(?!)'})(?![\\p{L}\\p{N}])`, 'gu')
  const content = [...texts, ...forms].join('\n').toLowerCase()
  const [printedWords, ownWords] = [wordsOf(textsOf(printed)), wordsOf(scripts)]
  const isData = (text: string) =>
    (text.length >= minSecretLength && content.includes(text)) ||
    (printedWords.has(text) && !ownWords.has(text))
  const mask = (text: string) =>
    text
      .replace(value, '***')
      .replace(word, (each) => (isData(each.toLowerCase()) ? '***' : each))
      .replace(/\*\*\*(?:[^\p{L}\p{N}]*\*\*\*)+/gu, '***')
  return message
    .split(new RegExp(`(${anyOf([...kept, ...systemErrors])})`))
    .map((part, index) => (index % 2 === 1 ? part : mask(part)))
    .join('')
}
