import { toText } from '../../values/text.js'
import { type Callable, fail, float, Temporal, toNumber } from '../../values/values.js'
import { checkOptions } from '../define.js'
import { isoWeek, localEpoch, midnight, weekday } from './calendar.js'
import { Duration, microsPerDay, modulo } from './duration.js'
import { formatWall, offsetText } from './format.js'

const dateFields = ['year', 'month', 'day'] as const
const timeFields = ['hour', 'minute', 'second', 'microsecond'] as const
const fieldNames = { date: dateFields, time: timeFields, datetime: [...dateFields, ...timeFields] }

type Fields = Readonly<Record<(typeof fieldNames.datetime)[number], number>>

export interface Zone {
  /** In seconds east of UTC. */
  readonly offset: number
  readonly name?: string | undefined
}

/** The length of `HH:MM:SS.ffffff` for each `timespec` of `isoformat`. */
const precisions: ReadonlyMap<string, number> = new Map(
  Object.entries({ hours: 2, minutes: 5, seconds: 8, milliseconds: 12, microseconds: 15 }),
)

/** Python's `datetime`, `date` and `time`. A date is at midnight, and a time is on 1 January 1900. */
export class DateTime extends Temporal {
  readonly scale: string
  readonly micros: bigint
  private readonly wall: Date
  private readonly fields: Fields

  constructor(
    private readonly wallMicros: bigint,
    private readonly zone?: Zone,
    readonly type: keyof typeof fieldNames = 'datetime',
  ) {
    super()
    const fraction = modulo(wallMicros, 1_000_000n)
    const wall = new Date(Number((wallMicros - fraction) / 1000n))
    this.wall = wall
    this.scale = zone ? `${type} with a time zone` : type
    this.micros = wallMicros - BigInt(zone?.offset ?? 0) * 1_000_000n
    this.fields = {
      year: wall.getUTCFullYear(),
      month: wall.getUTCMonth() + 1,
      day: wall.getUTCDate(),
      hour: wall.getUTCHours(),
      minute: wall.getUTCMinutes(),
      second: wall.getUTCSeconds(),
      microsecond: Number(fraction),
    }
    if (!(this.fields.year >= 1 && this.fields.year <= 9999)) fail('the year is out of range')
  }

  /** @throws ValueError if a field is out of range */
  static of(fields: Fields, zone?: Zone, type?: DateTime['type']): DateTime {
    if (!Object.values(fields).every((value) => Number.isInteger(value)))
      fail('the parts of a date must be integers')
    const { year, month, day, hour, minute, second, microsecond } = fields
    const ms = midnight(year, month, day).setUTCHours(hour, minute, second)
    if (Number.isNaN(ms)) fail('the date is out of range')
    const result = new DateTime(BigInt(ms) * 1000n + BigInt(microsecond), zone, type)
    const wrong = fieldNames.datetime.findLast((name) => result.fields[name] !== fields[name])
    return wrong ? fail(`the ${wrong} is out of range`) : result
  }

  /** Adds or subtracts a duration. A date moves by its whole days. */
  moved({ micros }: Duration, sign: bigint): DateTime {
    const amount = this.type === 'date' ? micros - modulo(micros, microsPerDay) : micros
    return new DateTime(this.wallMicros + sign * amount, this.zone, this.type)
  }

  format(format: string): string {
    const { wall, zone } = this
    return formatWall(wall, format, {
      f: () => String(this.fields.microsecond).padStart(6, '0'),
      s: () => String(localEpoch(wall)),
      z: () => (zone ? offsetText(zone.offset, '') : ''),
      Z: () => (zone ? (zone.name ?? `UTC${zone.offset ? offsetText(zone.offset, ':') : ''}`) : ''),
    })
  }

  isoformat(separator = 'T', timespec = 'auto'): string {
    const automatic = this.fields.microsecond === 0 ? 'seconds' : 'microseconds'
    const length =
      precisions.get(timespec === 'auto' ? automatic : timespec) ??
      fail(`isoformat: unknown timespec ${timespec}`)
    const date = this.wall.toISOString().slice(0, 10)
    const time = this.format('%T.%f').slice(0, length) + (this.zone ? offsetText(this.zone.offset, ':') : '')
    return { date, time, datetime: date + separator + time }[this.type]
  }

  private replace(...[positional, named]: Parameters<Callable>): DateTime {
    const names = fieldNames[this.type]
    checkOptions('replace', named, [...names, 'tzinfo'])
    if ((named.tzinfo ?? null) !== null) fail('replace supports only tzinfo=None')
    const given = names.map((name, at) => [
      name,
      toNumber(positional[at] ?? named[name] ?? this.fields[name]),
    ])
    return DateTime.of(
      { ...this.fields, ...Object.fromEntries(given) },
      'tzinfo' in named ? undefined : this.zone,
      this.type,
    )
  }

  member(name: string): unknown {
    const { fields, type, wall, zone } = this
    const field = fieldNames[type].find((each) => each === name)
    if (field) return fields[field]
    const methods: Readonly<Record<string, Callable>> = {
      isoformat: (positional, named) => {
        checkOptions('isoformat', named, ['sep', 'timespec'])
        const [separator = named.sep, timespec = named.timespec] =
          type === 'time' ? ['', ...positional] : positional
        return this.isoformat(toText(separator ?? 'T'), toText(timespec ?? 'auto'))
      },
      replace: (positional, named) => this.replace(positional, named),
      strftime: ([format], named) => this.format(toText(format ?? named.format)),
      ...(type !== 'time' && {
        ctime: () => this.format('%c'),
        isocalendar: () => [isoWeek(wall).year, isoWeek(wall).week, weekday(wall) + 1],
        isoweekday: () => weekday(wall) + 1,
        weekday: () => weekday(wall),
      }),
      ...(type === 'datetime' && {
        date: () => new DateTime(this.wallMicros - modulo(this.wallMicros, microsPerDay), undefined, 'date'),
        time: () => DateTime.of({ ...fields, year: 1900, month: 1, day: 1 }, undefined, 'time'),
        timestamp: () =>
          float(zone ? Number(this.micros) / 1e6 : localEpoch(wall) + fields.microsecond / 1e6),
      }),
    }
    return Object.hasOwn(methods, name) ? methods[name] : undefined
  }

  override toString(): string {
    return this.isoformat(' ')
  }
}

/** Evaluates `a + b` for the sign 1, and `a - b` for -1. */
export function addTimes(a: Temporal, b: Temporal, sign: bigint): Temporal {
  if (a instanceof Duration && b instanceof Duration) return new Duration(a.micros + sign * b.micros)
  if (a instanceof Duration && sign > 0) return addTimes(b, a, sign)
  if (a instanceof DateTime && a.type !== 'time') {
    if (b instanceof Duration) return a.moved(b, sign)
    if (sign < 0 && a.scale === b.scale) return new Duration(a.micros - b.micros)
  }
  return fail(`${a.scale} ${sign > 0 ? '+' : '-'} ${b.scale} cannot be computed`)
}
