const days = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']
const months = 'January February March April May June July August September October November December'.split(
  ' ',
)

/** Python's `strftime`, with English day and month names. */
export function formatTime(date: Date, format: string, isUtc: boolean): string {
  const local = isUtc ? date : new Date(date.getTime() - date.getTimezoneOffset() * 60_000)
  const offset = isUtc ? 0 : -date.getTimezoneOffset()
  const padTwo = (value: number): string => String(value).padStart(2, '0')
  const year = local.getUTCFullYear()
  const codes: Readonly<Record<string, () => string>> = {
    Y: () => String(year),
    y: () => padTwo(year % 100),
    m: () => padTwo(local.getUTCMonth() + 1),
    d: () => padTwo(local.getUTCDate()),
    H: () => padTwo(local.getUTCHours()),
    I: () => padTwo(local.getUTCHours() % 12 || 12),
    M: () => padTwo(local.getUTCMinutes()),
    S: () => padTwo(local.getUTCSeconds()),
    f: () => String(local.getUTCMilliseconds() * 1000).padStart(6, '0'),
    p: () => (local.getUTCHours() < 12 ? 'AM' : 'PM'),
    j: () => String(Math.floor((local.getTime() - Date.UTC(year, 0, 1)) / 86_400_000) + 1).padStart(3, '0'),
    s: () => String(Math.floor(date.getTime() / 1000)),
    A: () => days[local.getUTCDay()]!,
    a: () => days[local.getUTCDay()]!.slice(0, 3),
    B: () => months[local.getUTCMonth()]!,
    b: () => months[local.getUTCMonth()]!.slice(0, 3),
    F: () => formatTime(date, '%Y-%m-%d', isUtc),
    T: () => formatTime(date, '%H:%M:%S', isUtc),
    z: () =>
      `${offset < 0 ? '-' : '+'}${padTwo(Math.floor(Math.abs(offset) / 60))}${padTwo(Math.abs(offset) % 60)}`,
    Z: () => (isUtc ? 'UTC' : ''),
    '%': () => '%',
  }
  return format.replace(/%([a-zA-Z%])/g, (written, code: string) => codes[code]?.() ?? written)
}
