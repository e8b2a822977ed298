import type { Run } from '../../engine/context.js'

/** The readings that the clocks of the controller and the hosts had during a run, in UTC and in local time. */
export interface RunClock {
  readonly startMs: number
  readonly endMs: number
  /** The differences from the controller's UTC. */
  readonly shiftsMs: readonly number[]
}

/** A date with a time, or a Unix time. */
const time =
  /(?<!\d)(?:20\d\d-?\d\d-?\d\d[T _-]?\d\d(?:[:-]?\d\d){1,2}(?:\.\d+|\d{6})?Z?|1[7-9]\d{8}(?:\d{3}|\.\d+)?)(?!\d)/g

/** The offset of a host's clock is known only roughly. */
const toleranceMs = 2000

/** Call it at the end of the run. */
export function clockOf({ hosts }: Run, startMs: number): RunClock {
  const ofHosts = [...hosts.values()].flatMap(({ facts }) => {
    const clock = facts?.time as { offset_ms: number; utc_offset: string } | undefined
    return clock ? [clock.offset_ms, clock.offset_ms - Date.parse(`1970-01-01T00:00${clock.utc_offset}`)] : []
  })
  return {
    startMs,
    endMs: Date.now(),
    shiftsMs: [...new Set([0, new Date().getTimezoneOffset() * -60_000, ...ofHosts])],
  }
}

function isReading(text: string, { startMs, endMs, shiftsMs }: RunClock): boolean {
  const digits = text.replace(/\D/g, '')
  const isUnix = digits.startsWith('1')
  const from = isUnix
    ? Number(digits.slice(0, 10)) * 1000
    : Date.parse(digits.padEnd(14, '0').replace(/(....)(..)(..)(..)(..)(..).*/, '$1-$2-$3T$4:$5:$6Z'))
  const until = from + (!isUnix && digits.length === 12 ? 60_000 : 1000)
  return shiftsMs.some((shift) => until > startMs + shift - toleranceMs && from < endMs + shift + toleranceMs)
}

export const withoutTimes = (text: string): string => text.replace(time, 'TIME')

/**
 * Returns a function that masks the readings of the run's own clock.
 * @param inputs texts that the run was given. A time in them is a value, such as the tag of an image that was just built
 */
export function clockMask(clock: RunClock, inputs: readonly string[]): (text: string) => string {
  const given = new Set(inputs.flatMap((text) => text.match(time) ?? []))
  return (text) =>
    text.replace(time, (found) => (isReading(found, clock) && !given.has(found) ? 'TIME' : found))
}
