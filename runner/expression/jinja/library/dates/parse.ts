import { fail } from '../../values/values.js'
import { dayNames, isoWeek, midnight, monthNames, weekday } from './calendar.js'
import { DateTime, type Zone } from './datetime.js'
import { compoundCodes } from './format.js'
import { zoneName } from './zone-name.js'

type Part =
  | 'year'
  | 'month'
  | 'day'
  | 'hour'
  | 'minute'
  | 'second'
  | 'microsecond'
  | 'weekday'
  | 'dayOfYear'
  | 'week'
  | 'isoYear'
  | 'isoWeek'
type Parts = Partial<Record<Part, number>>
/** The text of each code. */
type Texts = Readonly<Record<string, string>>
type Code = readonly [pattern: string, part?: Part, read?: (text: string, all: Texts) => number]

function byName(names: readonly string[], part: Part, first: number, length?: number): Code {
  const words = names.map((name) => name.slice(0, length).toLowerCase())
  return [words.join('|'), part, (text) => first + words.indexOf(text.toLowerCase())]
}

const upTo12 = '1[0-2]|0?[1-9]'
const weekOfYear: Code = ['5[0-3]|[0-4]?\\d', 'week']

/** Weekdays count from 0 for Sunday. */
const codes: Readonly<Record<string, Code>> = {
  a: byName(dayNames, 'weekday', 0, 3),
  A: byName(dayNames, 'weekday', 0),
  b: byName(monthNames, 'month', 1, 3),
  B: byName(monthNames, 'month', 1),
  d: ['3[01]|[12]\\d|[0 ]?[1-9]', 'day'],
  f: ['\\d{1,6}', 'microsecond', (text) => Number(text.padEnd(6, '0'))],
  G: ['\\d{4}', 'isoYear'],
  H: ['2[0-3]|[01]?\\d', 'hour'],
  I: [upTo12, 'hour', (text, { p }) => (Number(text) % 12) + (p?.toLowerCase() === 'pm' ? 12 : 0)],
  j: ['36[0-6]|3[0-5]\\d|[12]\\d\\d|0?[1-9]\\d|0{0,2}[1-9]', 'dayOfYear'],
  m: [upTo12, 'month'],
  M: ['[0-5]?\\d', 'minute'],
  p: ['[ap]m'],
  S: ['6[01]|[0-5]?\\d', 'second'],
  u: ['[1-7]', 'weekday', (text) => Number(text) % 7],
  U: weekOfYear,
  V: ['5[0-3]|[1-4]\\d|0?[1-9]', 'isoWeek'],
  w: ['[0-6]', 'weekday'],
  W: weekOfYear,
  y: ['\\d\\d', 'year', (text) => 1969 + ((Number(text) + 31) % 100)],
  Y: ['\\d{4}', 'year'],
  z: ['[-+](?:[01]\\d|2[0-3])(?:(?::[0-5]\\d){1,2}|(?:[0-5]\\d){1,2})|Z'],
  Z: ['utc|gmt|[a-z]+|[-+]\\d+'],
}

function patternOf(format: string, seen: Set<string>): string {
  return format.replace(/%([-_^#:\d]*.?)|\s+|[.*+?^${}()|[\]\\]/g, (written, code?: string) => {
    if (code === undefined) return written.trim() === '' ? '\\s+' : `\\${written}`
    if (code === '%') return code
    if (['c', 'x', 'X'].includes(code)) return patternOf(compoundCodes[code]!.replace('%e', '%d'), seen)
    const [pattern] = codes[code] ?? fail(`to_datetime: the format code ${written} is not supported`)
    if (seen.has(code)) fail(`to_datetime: the format has ${written} twice`)
    seen.add(code)
    return `(?<${code}>${pattern})`
  })
}

function isoDate({ isoYear, isoWeek: week, weekday: day, dayOfYear, year }: Parts): Date {
  if (isoYear === undefined || week === undefined || day === undefined || (year ?? dayOfYear) !== undefined)
    return fail('to_datetime: %G and %V need each other and a weekday, without %Y or %j')
  const firstMonday = 4 - weekday(midnight(isoYear, 1, 4))
  const date = midnight(isoYear, 1, firstMonday + (week - 1) * 7 + ((day + 6) % 7))
  return isoWeek(date).year === isoYear ? date : fail(`to_datetime: ${isoYear} has no week ${week} for %V`)
}

/** Returns the date if it is given by its day of the year, or by its week. */
function countedDate(parts: Parts, texts: Texts): Date | undefined {
  const { year = 1900, week, weekday: day } = parts
  if ((parts.isoYear ?? parts.isoWeek) !== undefined) return isoDate(parts)
  if (parts.dayOfYear !== undefined) return midnight(year, 1, parts.dayOfYear)
  if (week === undefined || day === undefined) return undefined
  const intoWeek = (fromSunday: number): number => ('W' in texts ? (fromSunday + 6) % 7 : fromSunday)
  const newYear = intoWeek(midnight(year, 1, 1).getUTCDay())
  const start = week === 0 ? -newYear : ((7 - newYear) % 7) + (week - 1) * 7
  return midnight(year, 1, 1 + start + intoWeek(day))
}

const localZoneNames = (): string[] =>
  [1, 7].map((month) => zoneName(midnight(new Date().getFullYear(), month, 1).getTime() / 1000))

function zoneOf({ z: offset, Z: name }: Texts): Zone | undefined {
  if (name !== undefined && !/^(?:utc|gmt)$/i.test(name) && !localZoneNames().includes(name.toUpperCase()))
    fail('to_datetime: %Z takes only UTC, GMT and the time zone of this machine')
  if (offset === undefined) return undefined
  const [hours = 0, minutes = 0, seconds = 0] = offset.match(/\d\d/g)?.map(Number) ?? []
  return { offset: (offset.startsWith('-') ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds), name }
}

/** Python's `strptime`. @throws ValueError */
export function readTime(text: string, format: string): DateTime {
  // As in Python, no code takes fewer digits just to reach the end of the text.
  const match = new RegExp(`^${patternOf(format, new Set())}`, 'i').exec(text)
  const texts: Texts = match?.groups ?? {}
  if (match?.[0] !== text || texts.z === 'z') fail(`to_datetime: the text does not have the format ${format}`)
  const parts: Parts = {}
  for (const [code, found] of Object.entries(texts)) {
    const [, part, read = Number] = codes[code]!
    if (part) parts[part] = read(found, texts)
  }
  const date = countedDate(parts, texts)
  const counted = date && {
    year: date.getUTCFullYear(),
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
  }
  const defaults = { year: 1900, month: 1, day: 1, hour: 0, minute: 0, second: 0, microsecond: 0 }
  return DateTime.of({ ...defaults, ...parts, ...counted }, zoneOf(texts))
}
