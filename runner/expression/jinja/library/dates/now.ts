import type { Callable } from '../../values/values.js'
import { methodOf } from '../methods.js'
import { DateTime } from './datetime.js'

/** The result of `now()`. */
export class Now extends DateTime {
  override readonly text = this.format('%F %T.%f')

  constructor(isUtc: boolean) {
    const date = new Date()
    super(BigInt(date.getTime() - (isUtc ? 0 : date.getTimezoneOffset() * 60_000)) * 1000n)
  }

  /** The clock has only milliseconds, so one in a thousand texts would lack the fraction. */
  override isoformat(separator?: string, timespec = 'auto'): string {
    return super.isoformat(separator, timespec === 'auto' ? 'microseconds' : timespec)
  }

  override member(name: string): unknown {
    const own = super.member(name)
    if (name !== 'replace') return own
    const replace: Callable = (positional, named) =>
      ((typeof positional[0] === 'string' ? methodOf(this.text, name) : own) as Callable)(positional, named)
    return replace
  }
}
