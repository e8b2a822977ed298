import { toRegex, toReplacement } from '../../values/regex.js'
import { toText } from '../../values/text.js'
import { fail } from '../../values/values.js'
import { type CallArguments, type Definition, define } from '../define.js'

const flags = (given: CallArguments): string =>
  (given.flag('ignorecase') ? 'i' : '') + (given.flag('multiline') ? 'm' : '')

/** Returns the capture group referenced as `\1` or `\g<name>`. */
function groupOf(match: RegExpExecArray, wanted: string): unknown {
  const [, digits, name] =
    /^\\(?:(\d+)|g<(\w+)>)$/.exec(wanted) ??
    fail(`regex_search: '${wanted}' is not a group: write \\\\1 or \\\\g<name>`)
  const key = digits ?? name!
  return (/^\d+$/.test(key) ? match[Number(key)] : match.groups?.[key]) ?? null
}

export const regexFilters: Readonly<Record<string, Definition>> = {
  regex_escape: define('re_type', (value, given) => {
    const isPython = given.choice('re_type', ['python', 'posix_basic']) === 'python'
    return toText(value).replace(isPython ? /[-.*+?^${}()|[\]\\&~#\s]/g : /[.*^$[\]\\]/g, '\\$&')
  }),
  regex_findall: define('regex multiline ignorecase', (value, given) =>
    [...toText(value).matchAll(toRegex(given.get('regex'), `g${flags(given)}`))].map((match) =>
      match.length > 2 ? match.slice(1).map((group) => group ?? '') : (match[1] ?? match[0]),
    ),
  ),
  regex_replace: define('pattern replacement ignorecase multiline count mandatory_count', (value, given) => {
    const [text, maxCount, needed] = [
      toText(value),
      given.number('count', 0),
      given.number('mandatory_count', 0),
    ]
    const replacement = toReplacement(given.text('replacement'))
    const pattern = toRegex(given.get('pattern', ''), `g${flags(given)}`)
    const matches = needed > 0 || maxCount > 0 ? [...text.matchAll(pattern)] : []
    const count = maxCount > 0 ? Math.min(maxCount, matches.length) : matches.length
    if (needed > 0 && count !== needed)
      fail(`regex_replace: '${given.text('pattern')}' matches ${count} times, not ${needed}`)
    if (maxCount === 0 || matches.length <= maxCount) return text.replace(pattern, replacement)
    const end = matches[maxCount]!.index
    return text.slice(0, end).replace(pattern, replacement) + text.slice(end)
  }),
  regex_search: define('regex * ignorecase multiline', (value, given) => {
    const match = toRegex(given.get('regex'), flags(given)).exec(toText(value))
    if (!match) return null
    return given.rest.length === 0 ? match[0] : given.rest.map((group) => groupOf(match, toText(group)))
  }),
}
