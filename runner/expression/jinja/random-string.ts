import { randomInt } from 'node:crypto'
import { markVolatile } from '../variable-cache.js'
import { PythonRandom } from './library/random.js'
import { toText } from './values/text.js'
import { fail, type Mapping, truth } from './values/values.js'

const lower = 'abcdefghijklmnopqrstuvwxyz'
const special = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'

/** Implements the `community.general.random_string` lookup. With a seed, the result is the same as Ansible's. */
export function randomString(options: Mapping): string {
  markVolatile()
  const seed = options.seed ?? null
  const random = seed === null ? undefined : new PythonRandom(toText(seed))
  const randomBelow = (limit: number) => (random ? random.below(limit) : randomInt(limit))
  const pick = (characters: string, count: number): string[] => {
    if (characters === '') fail('lookup: no characters are left to choose from')
    return Array.from({ length: Math.max(0, count) }, () => characters[randomBelow(characters.length)]!)
  }
  const sets = characterSets(options)
  const all = options.override_all
    ? toText(options.override_all)
    : sets.map(({ enabledCharacters }) => enabledCharacters).join('')
  const requiredChars = options.override_all
    ? []
    : minimumCounts(sets, options).flatMap((each) => pick(...each))
  const text = [...requiredChars, ...pick(all, Number(toText(options.length ?? 8)) - requiredChars.length)]
  if (!random) shuffle(text)
  return truth(options.base64 ?? false) ? Buffer.from(text.join('')).toString('base64') : text.join('')
}

interface CharacterSet {
  /** The name of the option that sets the minimum count for this set. */
  readonly minOption: string
  readonly characters: string
  /** The characters if the set is enabled, otherwise ''. */
  readonly enabledCharacters: string
}

function characterSets(options: Mapping): CharacterSet[] {
  const similar = truth(options.ignore_similar_chars ?? false)
    ? toText(options.similar_chars ?? 'il1LoO0')
    : ''
  const set = (option: string, minOption: string, characters: string): CharacterSet => {
    const allowed = [...characters].filter((one) => !similar.includes(one)).join('')
    const chosen =
      option === 'special' && options.override_special ? toText(options.override_special) : allowed
    return { minOption, characters: chosen, enabledCharacters: truth(options[option] ?? true) ? chosen : '' }
  }
  return [
    set('upper', 'min_upper', lower.toUpperCase()),
    set('lower', 'min_lower', lower),
    set('numbers', 'min_numeric', '0123456789'),
    set('special', 'min_special', special),
  ]
}

/** Returns the characters and the minimum count of each required set, in the order in which Ansible draws them. */
function minimumCounts(sets: readonly CharacterSet[], options: Mapping): [string, number][] {
  return ['min_numeric', 'min_lower', 'min_upper', 'min_special'].flatMap((minOption) => {
    const count = Number(toText(options[minOption] ?? 0))
    const { characters } = sets.find((set) => set.minOption === minOption)!
    return count > 0 ? [[characters, count] as [string, number]] : []
  })
}

function shuffle(items: string[]): void {
  for (let last = items.length - 1; last > 0; last--) {
    const other = randomInt(last + 1)
    ;[items[last], items[other]] = [items[other]!, items[last]!]
  }
}
