import type { Dice } from '../dice.js'
import type { TemplateCase } from './case.js'

const codes = [...'aAbBcCdDeFgGhHIjklmMnpPrRStTuUVwWxXyY%']
const plainCodes = [...'fszZqJ']
const formats = [
  '%b %d %H:%M:%S %Y GMT',
  '%Y-%m-%dT%H:%M:%S.%f%z',
  '%d/%m/%Y',
  '%m/%d/%Y',
  '%Y%m%d%H%M',
  '%A, %d %B %y %I:%M %p',
  '%c',
  '%x %X',
  '%Y %j',
  '%Y %U %w',
  '%Y %W %a',
  '%G-W%V-%u',
  '%Y %V',
  '%Y %H%% (%d)',
  '%Y %z %Z',
  '%d %d',
]
const uses = [
  'A',
  'A.date()',
  'A.time()',
  'A.isoformat()',
  "A.isoformat(' ', 'milliseconds')",
  "A.time().isoformat('minutes')",
  'A.timestamp()',
  'A.ctime()',
  'A.isocalendar()[1]',
  '[A.year, A.microsecond, A.weekday(), A.isoweekday()]',
  'A.replace(day=31, microsecond=0)',
  'A.replace(tzinfo=None)',
  "{'a': A, 'b': A.date()} | to_json",
  "{'a': A} | to_nice_yaml",
  'A | type_debug',
  'A - B',
  '(A - B).days',
  '(A - B).total_seconds()',
  '(A - B) | to_json',
  'A.date() - B.date()',
  'A + (A - B)',
  'A.date() - (A - B)',
  'A < B',
  'A == B',
  '[A, B] | max',
  'now().date() > A.date()',
  '(now(utc=true) - A).days > 0',
]

/** Many days are near the turn of a year, where the numbers of weeks differ. */
function instant(dice: Dice): Date {
  const year = dice.pick([1969, 2000, 2017, 2018, 2020, 2021, 2024, 2025, 2068])
  const day = dice.pick([-2, -1, 0, 1, 2, 3, 4, 7, 60, 84, 244, 300])
  return new Date(
    Date.UTC(year, 0, day, dice.pick([0, 9, 12, 23]), dice.pick([0, 5, 59]), dice.pick([0, 7, 59])),
  )
}

function datetime(dice: Dice): string {
  const zone = dice.chance(0.3) ? dice.pick(['Z', '+0200', '-03:30']) : ''
  const text = `${instant(dice).toISOString().slice(0, 20)}${dice.pick(['0', '5', '000001', '123456'])}${zone}`
  return `('${text}' | to_datetime('%Y-%m-%dT%H:%M:%S.%f${zone && '%z'}'))`
}

const code = (dice: Dice): string =>
  dice.chance(0.2)
    ? `%${dice.pick(plainCodes)}`
    : `%${dice.pick(['', '', '', '-', '_', '0', '^'])}${dice.pick(codes)}`.replace(/^%.%$/, '%%')

function parsed(dice: Dice): string {
  const format = dice.pick(formats)
  const written = (dice.chance(0.8) ? format : dice.pick(formats)).replace(
    '%d',
    dice.pick(['%d', '%e', '%-d', '31']),
  )
  return `${datetime(dice)}.strftime('${written}') | ${dice.pick(['string', 'lower'])} | to_datetime('${format.replace('GMT', '%Z')}')`
}

/** Formats, parses and computes dates. */
export function dateCase(dice: Dice): TemplateCase {
  const format = () => dice.some(4, 12, () => code(dice)).join('|')
  const expression = dice.weighted([
    // docs/contributing/corner-cases.md lists what the filter does with these codes.
    [
      1,
      () =>
        `'${format().replace(/%[fzZ]/g, '%Y')}' | strftime(${instant(dice).getTime() / 1000}, utc=${dice.chance(0.5)})`,
    ],
    [1, () => `${datetime(dice)}.strftime('${format()}')`],
    [2, () => parsed(dice)],
    [2, () => dice.pick(uses).replace(/\b[AB]\b/g, () => datetime(dice))],
  ])
  return { text: `= {{ ${expression} }}`, files: {}, variables: '{}' }
}
