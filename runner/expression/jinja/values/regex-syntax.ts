import { controlEscapes } from '../../../syntax/escapes.js'

/**
 * Translates a pattern of Python's `re` into a JavaScript pattern with the flag `u`. Groups keep their numbers.
 * @param flags any of Python's `a`, `i`, `m`, `s` and `x`
 * @throws SyntaxError if the pattern is invalid, or JavaScript has no equivalent
 */
export function translatePattern(text: string, flags: string): { source: string; flags: string } {
  const translator = new Translator(text, flags)
  const source = translator.pattern()
  // A flag such as `(?i)` also applies to the text before it.
  if (translator.globalFlags !== flags) return translatePattern(text, translator.globalFlags)
  return { source, flags: translator.foldsReferences ? 'iu' : 'u' }
}

/** The contents of `\d`, `\s` and `\w`: for ASCII, and for Unicode. */
const categories: Readonly<Record<string, readonly [string, string]>> = {
  d: ['0-9', String.raw`\p{Nd}`],
  s: [String.raw`\t-\r `, String.raw`\t-\r\x1c-\x1f\x85\p{Z}`],
  w: ['a-zA-Z0-9_', String.raw`\p{L}\p{N}_`],
}

const category = (letter: string, flags: string): string =>
  `[${/[A-Z]/.test(letter) ? '^' : ''}${categories[letter.toLowerCase()]![flags.includes('a') ? 0 : 1]}]`

const literal = (code: number): string =>
  /\w/.test(String.fromCodePoint(code)) ? String.fromCodePoint(code) : `\\u{${code.toString(16)}}`

let casedLetters: string | undefined

/** Adds the other case of each letter to the contents of a class. With the flag `a`, only ASCII letters have one. */
function withCases(contents: string, flags: string): string {
  if (!flags.includes('i')) return contents
  casedLetters ??= Array.from({ length: 0xd800 }, (_, code) => String.fromCharCode(code))
    .join('')
    .replace(/\P{Changes_When_Casemapped}/gu, '')
  const letters = flags.includes('a') ? casedLetters.slice(0, 52) : casedLetters
  return contents + (letters.match(new RegExp(`[${contents}]`, 'giu')) ?? []).join('')
}

function refuse(reason: string): never {
  throw new SyntaxError(reason)
}

class Translator {
  /** Whether a backreference ignores case, which only the flag of the whole pattern can express. */
  foldsReferences = false
  private at = 0
  /** Whether the part that was read last matches at least one character. */
  private needsText = false
  /** The groups in order. `needsText` is set when a group is closed. */
  private readonly groups: { readonly name: string; needsText?: boolean }[] = []

  constructor(
    private readonly text: string,
    public globalFlags: string,
  ) {}

  pattern(): string {
    // These flags must be known first, because `x` changes how the rest is read.
    this.addGlobalFlags(/^(?:\(\?[aimsux]+\))*/.exec(this.text)![0].replace(/\W/g, ''))
    const source = this.alternatives(this.globalFlags)
    return this.at < this.text.length ? refuse('unbalanced parenthesis') : source
  }

  private addGlobalFlags(letters: string): void {
    for (const letter of letters) if (!this.globalFlags.includes(letter)) this.globalFlags += letter
  }

  /** Consumes what a sticky expression matches at the current position. */
  private take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.at
    const found = token.exec(this.text)
    if (found) this.at = token.lastIndex
    return found
  }

  private alternatives(flags: string): string {
    const branches: string[] = []
    let needsText = true
    do {
      branches.push(this.sequence(flags))
      needsText &&= this.needsText
    } while (this.take(/\|/y))
    this.needsText = needsText
    return branches.join('|')
  }

  private sequence(flags: string): string {
    const parts: string[] = []
    const needsText: boolean[] = []
    let isRepeatable = false
    while (!this.take(/(?=[|)]|$)/y)) {
      if (this.take(/\(\?#[^)]*\)/y) || (flags.includes('x') && this.take(/[\t-\r ]+|#[^\n]*/y))) continue
      const [, letters] = this.take(/\(\?([aimsux]+)\)/y) ?? []
      const [, count, manner] = (letters ? null : this.take(/([*+?]|\{(?:\d+|\d*,\d*)\})([?+]?)/y)) ?? []
      if (letters) this.addGlobalFlags(letters)
      else if (count) {
        parts.push(repeated(isRepeatable ? parts.pop()! : refuse('nothing to repeat'), count, manner!))
        if (!/^\+|^\{0*[1-9]/.test(count)) needsText.pop()
        isRepeatable = false
      } else {
        const anchor = this.anchor(flags)
        parts.push(anchor ?? this.atom(flags))
        isRepeatable = anchor === undefined
        needsText.push(isRepeatable && this.needsText)
      }
    }
    this.needsText = needsText.includes(true)
    return parts.join('')
  }

  /** Only `\n` ends a line, and `$` also matches before the last one. */
  private anchor(flags: string): string | undefined {
    const [token] = this.take(/[$^]|\\[AZzbB]/y) ?? []
    if (token === undefined) return undefined
    const word = category('w', flags)
    return {
      '^': flags.includes('m') ? '(?<=^|\\n)' : '^',
      $: flags.includes('m') ? '(?=\\n|$)' : '(?=\\n?$)',
      '\\A': '^',
      '\\Z': '$',
      '\\z': '$',
      '\\b': `(?:(?<=${word})(?!${word})|(?<!${word})(?=${word}))`,
      '\\B': `(?:(?<=${word})(?=${word})|(?<!${word})(?!${word}))`,
    }[token]
  }

  private atom(flags: string): string {
    this.needsText = true
    if (this.take(/\./y)) return flags.includes('s') ? '[^]' : '[^\\n]'
    if (this.take(/\[/y)) return this.characterClass(flags)
    const reference = this.take(/\(\?P=([^)]*)\)|\\k<([^>]*)>|\\(?![0-7]{3})([1-9]\d?)/y)
    if (reference) return this.reference(reference[1] ?? reference[2] ?? Number(reference[3]), flags)
    if (this.take(/\(/y)) return this.group(flags)
    const member = this.member(flags)
    if (typeof member === 'string') return member
    return flags.includes('i') ? `[${withCases(literal(member), flags)}]` : literal(member)
  }

  private group(flags: string): string {
    const body = (inner: string): string => {
      const source = this.alternatives(inner)
      return this.take(/\)/y) ? source : refuse('missing )')
    }
    const lookaround = this.take(/\?<?[=!]/y)
    if (lookaround) {
      const source = body(flags)
      this.needsText = false
      return `(?:(${lookaround[0]}${source}))`
    }
    const [scoped, added = '', removed = ''] = this.take(/\?([aimsux]*)(?:-([imsx]+))?:/y) ?? []
    const dropped = added.includes('u') ? `${removed}a` : removed
    if (scoped) return `(?:${body([...(flags + added)].filter((flag) => !dropped.includes(flag)).join(''))})`
    if (this.take(/\?>/y)) refuse('atomic groups are not supported')
    if (this.take(/\?\(/y)) refuse('conditional groups are not supported')
    // Every group gets a name, so that references still work if a caller puts a group in front.
    const [, name = `$${this.groups.length + 1}`] = this.take(/\?P?<([^>$]*)>/y) ?? []
    const group: (typeof this.groups)[number] = { name }
    this.groups.push(group)
    const source = body(flags)
    group.needsText = this.needsText
    return `(?<${name}>${source})`
  }

  private reference(key: string | number, flags: string): string {
    const group =
      typeof key === 'number' ? this.groups[key - 1] : this.groups.find(({ name }) => name === key)
    if (group?.needsText === undefined) return refuse(`invalid reference to the group ${key}`)
    if (flags.includes('i') && (!this.globalFlags.includes('i') || /\(\?\w*-\w*i/.test(this.text)))
      refuse('a backreference that ignores case needs the flag for the whole pattern')
    this.foldsReferences ||= flags.includes('i')
    const same = `\\k<${group.name}>`
    // A reference to a group that took no part fails in Python, and is empty in JavaScript. Only then does it match at the end.
    const mayBeUnset = /\||\)[?*{]/.test(this.text)
    this.needsText = group.needsText
    return mayBeUnset && group.needsText ? `(?:${same}(?![^]*$${same}))` : same
  }

  private characterClass(flags: string): string {
    const isNegated = this.take(/\^/y) !== null
    let contents = ''
    const sets: string[] = []
    // A `]` in the first place is a member.
    do {
      const first = this.member(flags)
      const last = this.take(/-(?!\])/y) ? this.member(flags) : undefined
      if (last === undefined && typeof first === 'string') sets.push(first)
      else if (typeof first === 'string' || typeof last === 'string') refuse('bad character range')
      else contents += last === undefined ? literal(first) : `${literal(first)}-${literal(last)}`
    } while (!this.take(/\]/y))
    const complements = sets.filter((set) => set.startsWith('[^'))
    const members =
      withCases(contents, flags) +
      sets
        .filter((set) => !complements.includes(set))
        .map((set) => set.slice(1, -1))
        .join('')
    if (complements.length === 0) return `[${isNegated ? '^' : ''}${members}]`
    return `(?:(?${isNegated ? '!' : '='}${[`[${members}]`, ...complements].join('|')})[^])`
  }

  /** Reads one character or escape. Returns a code point, or a class for an escape such as `\d`. */
  private member(flags: string): number | string {
    const [, letter] = this.take(/\\([dswDSW])/y) ?? []
    if (letter) return category(letter, flags)
    const [hex] = this.take(/\\(?:x\p{AHex}{2}|u\p{AHex}{4}|U00(?:0\p{AHex}|10)\p{AHex}{4})/uy) ?? []
    if (hex) return Number.parseInt(hex.slice(2), 16)
    const [, octal] = this.take(/\\(?![4-7][0-7]{2})([0-7]{1,3})/y) ?? []
    if (octal) return Number.parseInt(octal, 8)
    const [, escaped, plain] = this.take(/\\(.)|([^\\])/suy) ?? refuse('the pattern ends too early')
    if (escaped === undefined) return plain!.codePointAt(0)!
    const character = controlEscapes[escaped] ?? escaped
    return /[a-zA-Z\d]/.test(character)
      ? refuse(`the escape \\${escaped} is not supported`)
      : character.codePointAt(0)!
  }
}

function repeated(atom: string, count: string, manner: string): string {
  if (manner === '+') return refuse('possessive quantifiers are not supported')
  // JavaScript's `?` rejects an empty match of the group, and Python's accepts it.
  if (count === '?' && atom.endsWith(')')) return manner === '' ? `(?:${atom}|)` : `(?:|${atom})`
  return atom + count.replace('{,', '{0,') + manner
}
