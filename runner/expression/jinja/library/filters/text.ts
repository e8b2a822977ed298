import { entriesOf } from '../../../../syntax/key-order.js'
import { toText } from '../../values/text.js'
import { fail, isMapping, toList, toNumber } from '../../values/values.js'
import { comment } from '../comment.js'
import { type Definition, define } from '../define.js'
import { formatPercent } from '../format.js'
import { capitalize, replaceText, splitText, strip } from '../strings.js'

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
}
const escapeMarkup = define('', (value) => toText(value).replace(/[&<>"']/g, (char) => entities[char]!))

export const textFilters: Readonly<Record<string, Definition>> = {
  capitalize: define('', (value) => capitalize(toText(value))),
  center: define('width', (value, given) => {
    const [text, width] = [toText(value), given.number('width', 80)]
    const space = Math.max(0, width - text.length)
    return text.padStart(text.length + Math.floor(space / 2)).padEnd(text.length + space)
  }),
  comment: define('style **', (value, given) =>
    comment(toText(value), given.text('style', 'plain'), given.others),
  ),
  e: escapeMarkup,
  escape: escapeMarkup,
  forceescape: escapeMarkup,
  format: define('* **', (value, { rest, others }) =>
    rest.length > 0 && Object.keys(others).length > 0
      ? fail('format takes positional or named arguments, not both')
      : formatPercent(toText(value), rest.length > 0 ? rest : others),
  ),
  indent: define('width first blank', (value, given) => {
    const width = given.get('width', 4)
    const blanks = typeof width === 'string' ? width : ' '.repeat(toNumber(width))
    const [first, blank] = [given.flag('first'), given.flag('blank')]
    return toText(value)
      .split('\n')
      .map((line, index) => ((index === 0 ? first : line !== '' || blank) ? blanks + line : line))
      .join('\n')
  }),
  lower: define('', (value) => toText(value).toLowerCase()),
  quote: define('', (value) => {
    const text = value === null ? '' : toText(value)
    if (text === '') return "''"
    return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`
  }),
  replace: define('old new count', (value, given) =>
    replaceText(toText(value), given.text('old'), given.text('new'), given.number('count', -1)),
  ),
  safe: define('', (value) => value),
  split: define('sep maxsplit', (value, given) => {
    const separator = given.get('sep', null)
    return splitText(
      toText(value),
      separator === null ? undefined : toText(separator),
      given.number('maxsplit', -1),
    )
  }),
  string: define('', (value) => toText(value)),
  striptags: define('', (value) =>
    toText(value)
      .replace(/<!--[\s\S]*?-->|<[^>]*>/g, '')
      .replace(/\s+/g, ' ')
      .trim(),
  ),
  title: define('', (value) =>
    toText(value).replace(
      /[^-\s({[<]+/g,
      (word) => word.charAt(0).toUpperCase() + word.slice(1).toLowerCase(),
    ),
  ),
  trim: define('chars', (value, given) => {
    const chars = given.get('chars', null)
    return strip(toText(value), chars === null ? undefined : toText(chars), 'both')
  }),
  truncate: define('length killwords end leeway', (value, given) => {
    const [text, length, end] = [toText(value), given.number('length', 255), given.text('end', '...')]
    if (length < end.length) fail(`truncate: the length must be at least ${end.length}`)
    if (text.length <= length + given.number('leeway', 5)) return text
    const truncated = text.slice(0, length - end.length)
    return (given.flag('killwords') ? truncated : truncated.replace(/ [^ ]*$/, '')) + end
  }),
  upper: define('', (value) => toText(value).toUpperCase()),
  urlencode: define('', (value) => {
    const encode = (part: unknown): string =>
      encodeURIComponent(toText(part)).replace(
        /[!'()*]/g,
        (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
      )
    if (!isMapping(value) && !Array.isArray(value)) return encode(value).replaceAll('%2F', '/')
    const pairs = isMapping(value) ? entriesOf(value) : value.map(toList)
    return pairs.map((pair) => pair.map((part) => encode(part).replaceAll('%20', '+')).join('=')).join('&')
  }),
  urldecode: define('', (value) => decodeURIComponent(toText(value).replaceAll('+', ' '))),
  urlsplit: define('query', (value, given) => {
    const parts = urlParts(toText(value))
    const wanted = given.text('query')
    if (wanted === '') return parts
    return Object.hasOwn(parts, wanted) ? parts[wanted] : fail(`urlsplit: a URL has no part ${wanted}`)
  }),
  wordcount: define('', (value) => toText(value).match(/[\p{L}\p{N}_]+/gu)?.length ?? 0),
  wordwrap: define('width break_long_words wrapstring break_on_hyphens', (value, given) => {
    const width = given.number('width', 79)
    if (width < 1) fail('wordwrap: the width must be at least 1')
    const lines = toText(value)
      .split('\n')
      .map((line) =>
        wrapLine(line, width, given.flag('break_long_words', true), given.flag('break_on_hyphens', true)),
      )
    return lines.flat().join(toText(given.get('wrapstring') ?? '\n'))
  }),
}

function wrapLine(line: string, width: number, breaksLongWords: boolean, atHyphens: boolean): string[] {
  const lines = ['']
  for (const word of line.split(
    atHyphens ? /(?<=\s)(?=\S)|(?<=\p{L}-?\p{L}-)(?=\p{L}-?\p{L})/u : /(?<=\s)(?=\S)/,
  )) {
    let rest = word
    if ((lines.at(-1)! + rest.trimEnd()).length > width && lines.at(-1) !== '') lines.push('')
    while (breaksLongWords && rest.trimEnd().length > width) {
      lines[lines.length - 1] = rest.slice(0, width)
      lines.push('')
      rest = rest.slice(width)
    }
    lines[lines.length - 1] += rest
  }
  return lines.map((each) => each.trimEnd())
}

function urlParts(url: string): Record<string, unknown> {
  const [, scheme = '', netloc = '', path = '', query = '', fragment = ''] =
    /^(?:([a-z][\w+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is.exec(url)!
  const [, username = null, password = null, host = '', port] =
    /^(?:([^:@]*)(?::([^@]*))?@)?(\[[^\]]*\]|[^:]*)(?::(\d+))?/.exec(netloc)!
  const hostname = host.replace(/[[\]]/g, '').toLowerCase() || null
  return {
    fragment,
    hostname,
    netloc,
    password,
    path,
    port: port === undefined ? null : Number(port),
    query,
    scheme: scheme.toLowerCase(),
    username,
  }
}
