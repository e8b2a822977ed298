import { checkOptions } from '../library/define.js'
import { formatPercent } from '../library/format.js'
import { toText } from '../values/text.js'
import { fail, isMapping, type Mapping, ValueError } from '../values/values.js'

export const sequenceOptions = ['start', 'end', 'count', 'stride', 'format']

/**
 * Implements Ansible's `sequence`. Accepts `start=1 end=9 stride=2 format=host%02d`, `count=4`, `1-9/2:host%02d` or a mapping.
 * @throws ValueError
 */
export function sequenceItems(term: unknown, options: Mapping): string[] {
  const termOptions = isMapping(term) ? term : parseSequenceTerm(toText(term).trim())
  checkOptions('sequence', termOptions, sequenceOptions)
  const settings = {
    ...options,
    ...Object.fromEntries(Object.entries(termOptions).filter(([, value]) => value !== undefined)),
  }
  if (settings.count !== undefined && settings.end !== undefined) fail('a sequence takes either end or count')
  const number = (key: string, fallback: number): number => Number(settings[key] ?? fallback)
  const stride = number('stride', 1)
  const start = number('start', 1)
  const end =
    settings.count === undefined ? number('end', Number.NaN) : start + (number('count', 0) - 1) * stride
  if (![start, end, stride].every(Number.isInteger))
    throw new ValueError(
      'a sequence needs start=, end= or count=, stride= and format=',
      'for example: start=1 end=5 format=node%02d',
    )
  if (stride === 0) return []
  if (settings.count === undefined && (end - start) / stride < 0)
    throw new ValueError(`a sequence cannot count from ${start} to ${end} in steps of ${stride}`)
  const length = Math.max(0, Math.floor((end - start) / stride) + 1)
  const format = String(settings.format ?? '%d')
  return Array.from({ length }, (_, index) => formatPercent(format, [start + index * stride]))
}

const shortSequence = /^(?:(\w+)-)?(\w+)(?:\/(\w+))?(?::(.+))?$/

function parseSequenceTerm(text: string): Record<string, unknown> {
  const [short, start, end, stride, format] = shortSequence.exec(text) ?? []
  if (short !== undefined) return { start, end, stride, format }
  return Object.fromEntries(text.split(/\s+/).map((word) => word.split(/=(.*)/s)))
}
