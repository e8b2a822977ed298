import { toText } from '../values/text.js'
import { fail, toNumber } from '../values/values.js'
import { checkOptions } from './define.js'

interface Style {
  readonly decoration: string
  readonly beginning?: string
  readonly end?: string
}

const styles: Readonly<Record<string, Style>> = {
  plain: { decoration: '# ' },
  erlang: { decoration: '% ' },
  c: { decoration: '// ' },
  cblock: { beginning: '/*', decoration: ' * ', end: ' */' },
  xml: { beginning: '<!--', decoration: ' - ', end: '-->' },
}

/** Ansible's `comment` filter: prefixes each line with a comment marker and adds an empty comment line above and below. */
export function comment(text: string, name: string, given: Readonly<Record<string, unknown>>): string {
  if (!Object.hasOwn(styles, name))
    fail(`comment: unknown style ${name}: use one of ${Object.keys(styles).join(', ')}`)
  checkOptions(
    'comment',
    given,
    'decoration newline prefix prefix_count postfix postfix_count beginning end'.split(' '),
  )
  const style = styles[name]!
  const option = (key: string, fallback: string): string =>
    given[key] === undefined ? fallback : toText(given[key])
  const times = (key: string): number => (given[key] === undefined ? 1 : toNumber(given[key]))
  const decoration = option('decoration', style.decoration)
  const newline = option('newline', '\n')
  const mark = decoration.trimEnd()
  const [prefix, postfix] = [option('prefix', mark), option('postfix', mark)]
  const [beginning, end] = [option('beginning', style.beginning ?? ''), option('end', style.end ?? '')]
  const lines = (decoration + text.replaceAll(newline, newline + decoration)).replaceAll(
    decoration + newline,
    mark + newline,
  )
  const before =
    prefix === '' ? '' : (prefix === newline ? newline : prefix + newline).repeat(times('prefix_count'))
  const after = (newline + postfix).repeat(times('postfix_count'))
  return [beginning && beginning + newline, before, lines, after, end && newline + end].join('')
}
