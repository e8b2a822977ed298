import { fail } from '../../values/values.js'
import { dayNames, dayOfYear, isoWeek, monthNames, weekday } from './calendar.js'
import { zoneName } from './zone-name.js'

/** The codes that stand for other codes, in the locale C. */
export const compoundCodes: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  n: '\n',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  t: '\t',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
}

type Padded = readonly [value: number, width: number, fill?: ' ']

function fieldsOf(wall: Date): Readonly<Record<string, Padded | string>> {
  const year = wall.getUTCFullYear()
  const hour = wall.getUTCHours()
  const day = dayNames[wall.getUTCDay()]!
  const month = monthNames[wall.getUTCMonth()]!
  const iso = isoWeek(wall)
  const week = (daysIntoWeek: number): Padded => [Math.floor((dayOfYear(wall) + 7 - daysIntoWeek) / 7), 2]
  return {
    a: day.slice(0, 3),
    A: day,
    b: month.slice(0, 3),
    B: month,
    C: [Math.floor(year / 100), 1],
    d: [wall.getUTCDate(), 2],
    e: [wall.getUTCDate(), 2, ' '],
    g: [iso.year % 100, 2],
    G: [iso.year, 1],
    H: [hour, 2],
    I: [hour % 12 || 12, 2],
    j: [dayOfYear(wall) + 1, 3],
    k: [hour, 2, ' '],
    l: [hour % 12 || 12, 2, ' '],
    m: [wall.getUTCMonth() + 1, 2],
    M: [wall.getUTCMinutes(), 2],
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    S: [wall.getUTCSeconds(), 2],
    u: [weekday(wall) + 1, 1],
    U: week(wall.getUTCDay()),
    V: [iso.week, 2],
    w: [wall.getUTCDay(), 1],
    W: week(weekday(wall)),
    y: [year % 100, 2],
    Y: [year, 1],
    '%': '%',
  }
}

const fills: Readonly<Record<string, string>> = { '-': '', _: ' ', 0: '0' }

/**
 * The `strftime` of glibc, which Python calls. Like that, it keeps a letter that is not a code.
 * @param others the codes that a wall clock does not determine, such as `z`
 */
export function formatWall(
  wall: Date,
  format: string,
  others: Readonly<Record<string, () => string>>,
): string {
  const fields = fieldsOf(wall)
  return format.replace(/%([-_^#:\d]*[EO]?)([A-Za-z%])/g, (written, flag: string, code: string) => {
    const field = code in compoundCodes ? formatWall(wall, compoundCodes[code]!, others) : fields[code]
    if (field === undefined && flag === '') return others[code]?.() ?? written
    if (field === undefined || !/^[-_0^]?$/.test(flag))
      return fail(`strftime: the format code ${written} is not supported`)
    if (typeof field === 'string') return flag === '^' && code !== 'P' ? field.toUpperCase() : field
    const [value, width, fill = '0'] = field
    return String(value).padStart(width, fills[flag] ?? fill)
  })
}

/** Formats an offset from UTC in seconds, as `+0200` or `+02:00`. */
export function offsetText(offset: number, separator: '' | ':'): string {
  const parts = new Date(Math.abs(offset) * 1000).toISOString().slice(11, offset % 60 === 0 ? 16 : 19)
  return (offset < 0 ? '-' : '+') + parts.replaceAll(':', separator)
}

const standardOffset = (date: Date): number =>
  -60 * Math.max(...[0, 6].map((month) => new Date(date.getFullYear(), month).getTimezoneOffset()))

/** Python's `time.strftime`. */
export function formatTime(date: Date, format: string, isUtc: boolean): string {
  const offset = isUtc ? 0 : -date.getTimezoneOffset() * 60
  const epoch = Math.floor(date.getTime() / 1000)
  return formatWall(new Date((epoch + offset) * 1000), format, {
    // glibc takes the fields of a UTC time for local standard time.
    s: () => String(isUtc ? epoch - standardOffset(date) : epoch),
    z: () => offsetText(offset, ''),
    Z: () => (isUtc ? 'GMT' : zoneName(epoch)),
  })
}
