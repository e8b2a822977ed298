/** `cluster_backup_interval` for both schedulers. */
export interface Interval {
  readonly seconds: number
  /** For k3s. */
  readonly cron: string
  /** For systemd. */
  readonly calendar: string
}

export const intervalRule =
  'must be minutes or hours that divide an hour or a day, such as 30m or 6h, or 1d, 7d or off'

const minutesOf: Readonly<Record<string, number>> = { m: 1, h: 60, d: 1440, w: 10_080 }
const words = new Map([
  ['hourly', '1h'],
  ['daily', '1d'],
  ['weekly', '1w'],
])

/** Backups have fixed times of day, so that a restart never delays one. Returns null if the interval allows none. */
export function parseInterval(value: unknown): Interval | null {
  // In systemd, M is a month.
  if (/M\s*$/.test(String(value))) return null
  const text = String(value).trim().toLowerCase()
  const [, count, unit = ''] =
    /^(\d+) *([mhdw]|(?:min|minute|hour|day|week)s?)$/.exec(words.get(text) ?? text) ?? []
  const minutes = Number(count) * minutesOf[unit.charAt(0)]!
  const hours = minutes / 60
  const seconds = minutes * 60
  if (hours === 7 * 24) return { seconds, cron: '0 0 * * 1', calendar: 'weekly' }
  if (hours === 24) return { seconds, cron: '0 0 * * *', calendar: 'daily' }
  if (Number.isInteger(hours) && 24 % hours === 0)
    return { seconds, cron: `0 */${hours} * * *`, calendar: `00/${hours}:00` }
  return 60 % minutes === 0 ? { seconds, cron: `*/${minutes} * * * *`, calendar: `*:00/${minutes}` } : null
}

/** YAML reads `off` as false. */
export const isOff = (value: unknown): boolean => /^(off|false)$/i.test(String(value).trim())
