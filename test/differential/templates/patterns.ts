import type { Dice } from '../dice.js'
import type { TemplateCase } from './case.js'

const words = (text: string): string[] => text.split(' ')
const characters = [...'aaabbbAB1 \n\n\r\t-_.]{#üÜ٣😀']
const literals = words(String.raw`a a a b b A 1 ü - _ ] } # 😀 \. \- \# \n \r \t \x61 \141 \u00fc \0 \/ \{`)
const sets = words(String.raw`. . \d \D \w \w \W \s \S`)
const members = words(String.raw`a b A ü a-b A-Z 0-9 . \] \n \b \d \w \s \S \W \- 😀`)
const anchors = words(String.raw`^ ^ $ $ \A \Z \b \B`)
const counts = words('* + ? ? {2} {,2} {1,} {1,2} {,}')
const replacements = words(String.raw`x <> $1 $& \1 \1 \2 \g<0> \g<1> \g<n1> \n \r \\ \. \0 \101 \18`)
const invalid = words(String.raw`( ) [ ** \e \9 [b-a] [\w-a] (?P=none)`)

/** A pattern, and whether it can match no text. */
type Part = readonly [source: string, mayBeEmpty: boolean]

/**
 * Generates a pattern. It avoids the documented differences: a repeated group captures nothing and is never empty, a
 * referenced group is never empty, and a lookbehind has a fixed width.
 */
function pattern(dice: Dice): string {
  let groups = 0
  const references: string[] = []
  const single = (): string =>
    dice.weighted([
      [5, () => dice.pick(literals)],
      [3, () => dice.pick(sets)],
      [
        2,
        () => `[${dice.pick(['', '', '^', ']', '^]'])}${dice.some(1, 3, () => dice.pick(members)).join('')}]`,
      ],
    ])
  const repeat = ([source, mayBeEmpty]: Part, choices: readonly string[]): Part => {
    const count = dice.chance(0.4) ? dice.pick(choices) + dice.pick(['', '', '?']) : ''
    return [source + count, mayBeEmpty || /^(?:[*?]|\{,)/.test(count)]
  }
  const capture = (depth: number): Part => {
    const number = ++groups
    const isNamed = dice.chance(0.3)
    const [source, mayBeEmpty] = alternatives(depth + 1, true)
    if (!mayBeEmpty) references.push(isNamed ? `(?P=n${number})` : `(?:\\${number})`)
    return repeat([`(${isNamed ? `?P<n${number}>` : ''}${source})`, mayBeEmpty], ['?'])
  }
  const repeatedGroup = (depth: number): Part => {
    const [source, mayBeEmpty] = alternatives(depth + 1, false)
    return repeat(
      [`(?${dice.pick(['', '', 's', 'm', 'i', '-s'])}:${source})`, mayBeEmpty],
      mayBeEmpty ? ['?'] : counts,
    )
  }
  const part = (depth: number, mayCapture: boolean): Part =>
    dice.weighted<Part>([
      [8, () => repeat([single(), false], counts)],
      [2, () => [dice.pick(anchors), true]],
      [depth < 2 && mayCapture ? 2.5 : 0, () => capture(depth)],
      [depth < 2 ? 1.5 : 0, () => repeatedGroup(depth)],
      [0.8, () => [`(?${dice.pick(['=', '!', '<=', '<!'])}${single()})`, true]],
      [references.length > 0 && depth === 0 ? 2 : 0, () => [dice.pick(references), false]],
      [0.3, () => [dice.pick([' ', '(?#note)']), true]],
    ])
  const alternatives = (depth: number, mayCapture: boolean): Part => {
    const branches = dice.some(1, dice.chance(0.3) ? 2 : 1, () =>
      dice.some(1, 3, () => part(depth, mayCapture)),
    )
    return [
      branches.map((parts) => parts.map(([source]) => source).join('')).join('|'),
      branches.some((parts) => parts.every(([, mayBeEmpty]) => mayBeEmpty)),
    ]
  }
  const flags = dice.chance(0.35) ? `(?${dice.pick(words('i m s a x im ms ai'))})` : ''
  const [body] = alternatives(0, true)
  // With the flag x, `#` starts a comment, which could hide the end of a group.
  return (
    flags +
    (flags === '(?x)' ? `${body.replace(/(?<![\\?])#/g, '\\#')} # note` : body) +
    (dice.chance(0.02) ? dice.pick(invalid) : '')
  )
}

/** Generates a use of a filter or test that calls Python's `re`. */
export function patternCase(dice: Dice): TemplateCase {
  const options = dice.pick(['', '', ', multiline=true', ', ignorecase=true'])
  const use = dice.pick([
    `| regex_replace(pattern, replacement${options})`,
    `| regex_replace(pattern, '<\\\\g<0>>'${options})`,
    `| regex_replace(pattern, '-', count=2${options})`,
    `| regex_findall(pattern${options})`,
    `| regex_search(pattern${options})`,
    `is regex(pattern, match_type='${dice.pick(['search', 'match', 'fullmatch'])}'${options})`,
  ])
  const variables = {
    pattern: pattern(dice),
    subject: dice.some(1, 12, () => dice.pick(characters)).join(''),
    replacement: dice.some(0, 2, () => dice.pick(replacements)).join(''),
  }
  return { text: `{{ [subject ${use}] | to_json }}`, files: {}, variables: JSON.stringify(variables) }
}
