import { toText } from '../../values/text.js'
import { fail, toNumber } from '../../values/values.js'
import { formatTime } from '../dates/format.js'
import { readTime } from '../dates/parse.js'
import { type Definition, define, defineVolatile } from '../define.js'

export const timeFilters: Readonly<Record<string, Definition>> = {
  strftime: defineVolatile('second utc', (value, given) => {
    const second = given.get('second', null)
    const date =
      second === null
        ? new Date()
        : new Date(toNumber(typeof second === 'string' ? Number(second) : second) * 1000)
    if (Number.isNaN(date.getTime())) fail('strftime: the time must be a number of seconds')
    return formatTime(date, toText(value), given.flag('utc'))
  }),
  to_datetime: define('format', (value, given) =>
    readTime(toText(value), given.text('format', '%Y-%m-%d %H:%M:%S')),
  ),
}
