import { findMatches, groupOf, substitute, toRegex, toReplacement } from '../../values/regex.js'
import { toText } from '../../values/text.js'
import { fail } from '../../values/values.js'
import { type CallArguments, type Definition, define } from '../define.js'

export const regexFlags = (given: CallArguments): string =>
  (given.flag('ignorecase') ? 'i' : '') + (given.flag('multiline') ? 'm' : '')

/** Returns the name or number in `\1` or `\g<name>`. */
function groupKey(wanted: string): string {
  const [, digits, name] =
    /^\\(?:(\d+)|g<(\w+)>)$/.exec(wanted) ??
    fail(`regex_search: '${wanted}' is not a group: write \\\\1 or \\\\g<name>`)
  return digits ?? name!
}

export const regexFilters: Readonly<Record<string, Definition>> = {
  regex_escape: define('re_type', (value, given) => {
    const isPython = given.choice('re_type', ['python', 'posix_basic']) === 'python'
    return toText(value).replace(isPython ? /[-.*+?^${}()|[\]\\&~#\s]/g : /[.*^$[\]\\]/g, '\\$&')
  }),
  regex_findall: define('regex multiline ignorecase', (value, given) =>
    findMatches(toRegex(given.get('regex'), `g${regexFlags(given)}`), toText(value)).map((match) =>
      match.length > 2 ? match.slice(1).map((group) => group ?? '') : (match.at(-1) ?? ''),
    ),
  ),
  regex_replace: define('pattern replacement ignorecase multiline count mandatory_count', (value, given) => {
    const [text, maxCount, needed] = [
      toText(value),
      given.number('count', 0),
      given.number('mandatory_count', 0),
    ]
    const pattern = toRegex(given.get('pattern', ''), `g${regexFlags(given)}`)
    const replacement = toReplacement(pattern, given.text('replacement'))
    const matches = findMatches(pattern, text).slice(0, maxCount > 0 ? maxCount : undefined)
    if (needed > 0 && matches.length !== needed)
      fail(`regex_replace: '${given.text('pattern')}' matches ${matches.length} times, not ${needed}`)
    return substitute(text, matches, replacement)
  }),
  regex_search: define('regex * ignorecase multiline', (value, given) => {
    const pattern = toRegex(given.get('regex'), regexFlags(given))
    const match = pattern.exec(toText(value))
    if (!match) return null
    return given.rest.length === 0
      ? match[0]
      : given.rest.map((group) => groupOf(pattern, groupKey(toText(group)))(match) ?? null)
  }),
}
