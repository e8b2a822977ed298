import { numberText, representation, toText } from '../values/text.js'
import { Float, fail, isMapping, numberOf, toNumber } from '../values/values.js'

/** The maximum field width, far above any real use. */
const maxWidth = 100_000

const directive = /%(?:\((\w+)\))?([-+ #0]*)(\*|\d*)(?:\.(\d+))?([sdiufFeEgGxXorca%])/g

/** Python's `'%s: %03d' % (a, b)` and `'%(name)s' % {…}`. */
export function formatPercent(pattern: string, args: unknown): string {
  const items = Array.isArray(args) ? args : [args]
  let index = 0
  const next = (): unknown =>
    index < items.length ? items[index++] : fail('not enough values for this format')
  return pattern.replace(
    directive,
    (_, name?: string, flags = '', width = '', precision?: string, kind = 's') => {
      if (kind === '%') return '%'
      const wanted = width === '*' ? toNumber(next()) : Number(width)
      const value =
        name === undefined
          ? next()
          : isMapping(args) && Object.hasOwn(args, name)
            ? args[name]
            : fail(`the format needs a value for ${name}`)
      const digits = precision === undefined ? undefined : Number(precision)
      return pad(convertValue(value, kind, digits, flags), wanted, flags, kind)
    },
  )
}

function convertValue(value: unknown, kind: string, digits: number | undefined, flags: string): string {
  if (kind === 's') return toText(value).slice(0, digits)
  if (kind === 'r' || kind === 'a') return representation(value)
  if (kind === 'c') return typeof value === 'string' ? value : String.fromCodePoint(toNumber(value))
  const number = numberOf(value) ?? fail(`%${kind} needs a number, not ${toText(value)}`)
  return (flags.includes('+') && number >= 0 ? '+' : '') + formatNumber(number, kind, digits)
}

function formatNumber(number: number, kind: string, digits = 6): string {
  switch (kind) {
    case 'f':
    case 'F':
      return number.toFixed(digits)
    case 'e':
    case 'E': {
      const text = number.toExponential(digits).replace(/e([-+])(\d)$/, 'e$10$2')
      return kind === 'E' ? text.toUpperCase() : text
    }
    case 'g':
    case 'G':
      return numberText(Number(number.toPrecision(digits || 1)))
    default: {
      const text = Math.trunc(number).toString({ x: 16, X: 16, o: 8 }[kind] ?? 10)
      return kind === 'X' ? text.toUpperCase() : text
    }
  }
}

function pad(text: string, width: number, flags: string, kind: string): string {
  if (width > maxWidth) fail(`a width of ${width} is too large`)
  if (flags.includes('-')) return text.padEnd(width)
  if (!flags.includes('0') || 'src'.includes(kind)) return text.padStart(width)
  const sign = /^[-+]?/.exec(text)![0]
  return sign + text.slice(sign.length).padStart(width - sign.length, '0')
}

/** Python's `'{} {name:>5}'.format(a, name=b)`. */
export function formatBraces(
  pattern: string,
  positional: readonly unknown[],
  named: Readonly<Record<string, unknown>>,
): string {
  let index = 0
  return pattern.replace(
    /\{\{|\}\}|\{([^{}:!]*)(?:!([rsa]))?(?::([^{}]*))?\}/g,
    (placeholder, field?: string, conversion?: string, spec = '') => {
      if (placeholder === '{{') return '{'
      if (placeholder === '}}') return '}'
      const [name = '', ...path] = (field ?? '')
        .split(/\.|\[|\]\.?/)
        .filter((part, at) => at === 0 || part !== '')
      const start =
        name === '' ? positional[index++] : /^\d+$/.test(name) ? positional[Number(name)] : named[name]
      const value = path.reduce<unknown>(
        (found, key) =>
          Array.isArray(found) ? found[Number(key)] : isMapping(found) ? found[key] : undefined,
        start,
      )
      if (value === undefined) return fail(`the format needs a value for ${placeholder}`)
      return withSpec(conversion === 'r' ? representation(value) : value, spec)
    },
  )
}

/** `[[fill]align][sign][0][width][,][.precision][type]` */
function withSpec(value: unknown, spec: string): string {
  if (spec === '') return toText(value)
  const match = /^(?:(.)?([<>^=]))?([-+ ]?)#?(0?)(\d*)(,?)(?:\.(\d+))?([a-zA-Z%]?)$/.exec(spec)
  if (!match) return fail(`'${spec}' is not a valid format`)
  const [, fill, align, sign, zero, width, comma, precision, kind] = match
  const number = numberOf(value)
  const digits = precision === undefined ? undefined : Number(precision)
  let text: string
  if (number === undefined || typeof value === 'string') text = toText(value).slice(0, digits)
  else if (kind === '%') text = `${(number * 100).toFixed(digits ?? 6)}%`
  else if (kind === 'b') text = Math.trunc(number).toString(2)
  else if (kind === '' && digits === undefined)
    text = value instanceof Float ? toText(value) : numberText(number)
  else text = formatNumber(number, kind || 'g', digits)
  if (comma)
    text = text.replace(
      /^(-?)(\d+)/,
      (_, minus: string, whole: string) => minus + whole.replace(/\B(?=(\d{3})+$)/g, ','),
    )
  if (sign === '+' && number !== undefined && number >= 0) text = `+${text}`
  const size = Number(width || 0)
  if (size > maxWidth) fail(`a width of ${size} is too large`)
  const alignment = align ?? (zero ? '=' : number === undefined || typeof value === 'string' ? '<' : '>')
  const filler = fill ?? (zero || ' ')
  if (alignment === '<') return text.padEnd(size, filler)
  if (alignment === '>') return text.padStart(size, filler)
  if (alignment === '=') return pad(text, size, '0', 'd')
  const space = Math.max(0, size - text.length)
  return filler.repeat(Math.floor(space / 2)) + text + filler.repeat(Math.ceil(space / 2))
}
