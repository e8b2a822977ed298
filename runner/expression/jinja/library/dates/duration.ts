import { fail, float, Temporal } from '../../values/values.js'

export const microsPerDay = 86_400_000_000n

/** The remainder of a division that rounds down. */
export const modulo = (value: bigint, unit: bigint): bigint => ((value % unit) + unit) % unit

/** Python's `timedelta`. */
export class Duration extends Temporal {
  readonly type = 'timedelta'
  readonly scale = this.type

  constructor(readonly micros: bigint) {
    super()
  }

  private parts(): Readonly<Record<'days' | 'seconds' | 'microseconds', number>> {
    const inDay = modulo(this.micros, microsPerDay)
    return {
      days: Number((this.micros - inDay) / microsPerDay),
      seconds: Number(inDay / 1_000_000n),
      microseconds: Number(inDay % 1_000_000n),
    }
  }

  member(name: string): unknown {
    const members: Readonly<Record<string, unknown>> = {
      ...this.parts(),
      total_seconds: () => float(Number(this.micros) / 1e6),
    }
    return Object.hasOwn(members, name) ? members[name] : undefined
  }

  isoformat(): never {
    return fail('a timedelta is not plain data: use its days or total_seconds()')
  }

  override toString(): string {
    const { days, seconds, microseconds } = this.parts()
    const clock = new Date(seconds * 1000).toISOString().slice(11, 19).replace(/^0/, '')
    const fraction = microseconds === 0 ? '' : `.${String(microseconds).padStart(6, '0')}`
    return `${days === 0 ? '' : `${days} day${Math.abs(days) === 1 ? '' : 's'}, `}${clock}${fraction}`
  }
}
