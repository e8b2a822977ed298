import { fail, Members } from '../values/values.js'
import { formatTime } from './time.js'

const padTwo = (value: number): string => String(value).padStart(2, '0')
const zoneOffset = (zone: string): number => (zone === '' ? 0 : -Date.parse(`1970-01-01T00:00${zone}`))
const dayMs = 86_400_000

/** Python's `timedelta`, in milliseconds. */
export class Duration extends Members {
  constructor(readonly ms: number) {
    super()
  }

  member(name: string): unknown {
    const days = Math.floor(this.ms / dayMs)
    const inDay = this.ms - days * dayMs
    const members: Readonly<Record<string, unknown>> = {
      days,
      seconds: Math.floor(inDay / 1000),
      microseconds: (inDay % 1000) * 1000,
      total_seconds: () => this.ms / 1000,
    }
    return Object.hasOwn(members, name) ? members[name] : undefined
  }

  override toString(): string {
    const days = Math.floor(this.ms / dayMs)
    const seconds = Math.floor((this.ms - days * dayMs) / 1000)
    const clock = `${Math.floor(seconds / 3600)}:${padTwo(Math.floor(seconds / 60) % 60)}:${padTwo(seconds % 60)}`
    return days === 0 ? clock : `${days} day${Math.abs(days) === 1 ? '' : 's'}, ${clock}`
  }
}

/** Python's `datetime`, in milliseconds. The value is UTC if there is a zone such as `+02:00`, and wall-clock time otherwise. */
export class DateTime extends Members {
  constructor(
    readonly ms: number,
    readonly zone = '',
  ) {
    super()
  }

  private format(text: string): string {
    return formatTime(
      new Date(this.ms + zoneOffset(this.zone)),
      text.replaceAll('%z', this.zone.replace(':', '')),
      true,
    )
  }

  member(name: string): unknown {
    const format = (text: string) => this.format(text)
    const parts: Readonly<Record<string, string>> = {
      year: '%Y',
      month: '%m',
      day: '%d',
      hour: '%H',
      minute: '%M',
      second: '%S',
    }
    if (Object.hasOwn(parts, name)) return Number(format(parts[name]!))
    const methods: Readonly<Record<string, unknown>> = {
      isoformat: () => format('%Y-%m-%dT%H:%M:%S') + this.zone,
      strftime: ([text]: readonly unknown[]) => format(String(text)),
      timestamp: () => (this.ms + (this.zone ? 0 : new Date(this.ms).getTimezoneOffset() * 60_000)) / 1000,
      weekday: () => (new Date(this.ms + zoneOffset(this.zone)).getUTCDay() + 6) % 7,
    }
    return Object.hasOwn(methods, name) ? methods[name] : undefined
  }

  override toString(): string {
    const microseconds = Math.round((this.ms % 1000) * 1000)
    const fraction = microseconds === 0 ? '' : `.${String(microseconds).padStart(6, '0')}`
    return this.format('%Y-%m-%d %H:%M:%S') + fraction + this.zone
  }
}

/** Maps each format code to its regular expression and the date field that it sets. */
const codes: Readonly<Record<string, readonly [source: string, part: string]>> = {
  Y: ['(\\d{4})', 'year'],
  m: ['(\\d{1,2})', 'month'],
  d: ['(\\d{1,2})', 'day'],
  H: ['(\\d{1,2})', 'hour'],
  M: ['(\\d{1,2})', 'minute'],
  S: ['(\\d{1,2})', 'second'],
  f: ['(\\d{1,6})', 'fraction'],
  b: ['([A-Za-z]{3})', 'name'],
  B: ['([A-Za-z]{3})[A-Za-z]*', 'name'],
  y: ['(\\d{2})', 'shortYear'],
  j: ['(\\d{1,3})', 'day'],
  I: ['(\\d{1,2})', 'hour12'],
  p: ['([AaPp])[Mm]', 'half'],
  // Weekday and zone names are parsed but ignored, as in Python.
  a: ['([A-Za-z]+)', 'weekday'],
  A: ['([A-Za-z]+)', 'weekday'],
  Z: ['([A-Za-z]+)', 'zoneName'],
  z: ['([+-]\\d{2}:?\\d{2}|Z)', 'zone'],
}
const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')

/** Python's `strptime`. Returns undefined if the text does not match the format. */
export function readTime(text: string, format: string): DateTime | undefined {
  const parts: string[] = []
  const source = format.replace(/%([A-Za-z])|[.*+?^${}()|[\]\\]/g, (written, code?: string) => {
    if (code === undefined) return `\\${written}`
    const [pattern, part] = codes[code] ?? fail(`to_datetime: the format code ${written} is not supported`)
    parts.push(part)
    return pattern
  })
  const match = new RegExp(`^${source}$`).exec(text)
  if (!match) return undefined
  const found = new Map(parts.map((part, index) => [part, match[index + 1]!]))
  const number = (part: string, fallback: number) => Number(found.get(part) ?? fallback)
  const month = found.has('name') ? months.indexOf(found.get('name')!.toLowerCase()) : number('month', 1) - 1
  const microseconds = Number((found.get('fraction') ?? '').padEnd(6, '0'))
  const hour12 = (number('hour12', 0) % 12) + (found.get('half')?.toLowerCase() === 'p' ? 12 : 0)
  const year = found.has('shortYear') ? 1969 + ((number('shortYear', 0) + 31) % 100) : number('year', 1900)
  const zone = (found.get('zone') ?? '').replace('Z', '+0000').replace(/:?(\d\d)$/, ':$1')
  const clock = [number('hour', hour12), number('minute', 0), number('second', 0)] as const
  const ms = Date.UTC(year, month, number('day', 1), ...clock)
  return new DateTime(ms + microseconds / 1000 - zoneOffset(zone), zone)
}
