export const pamTypes = [
  ...['auth', 'account', 'password', 'session'],
  ...['-auth', '-account', '-password', '-session'],
] as readonly (
  | 'auth'
  | 'account'
  | 'password'
  | 'session'
  | `-${'auth' | 'account' | 'password' | 'session'}`
)[]

interface RuleName {
  readonly type: string
  readonly control: string
  readonly module: string
}

interface Rule extends RuleName {
  readonly arguments: readonly string[]
}

/** An edit of the rules that have a given type, control and module. */
export interface PamEdit {
  readonly state: 'updated' | 'before' | 'after' | 'absent' | 'args_present' | 'args_absent'
  readonly rule: RuleName
  readonly wanted: { readonly [K in keyof RuleName]: string | undefined }
  readonly arguments: readonly string[] | undefined
}

/** Applies the edit to the lines of a PAM service. Other lines keep their formatting. */
export function editPam(lines: readonly string[], edit: PamEdit): readonly string[] {
  const { state, rule } = edit
  const matchesRule = (line: string | undefined, name: RuleName = rule) => {
    const found = readRule(line ?? '')
    return found !== undefined && isSame(found, name)
  }
  if (state === 'absent') return lines.filter((line) => !matchesRule(line))
  if (state !== 'before' && state !== 'after')
    return lines.map((line) => (matchesRule(line) ? editLine(line, readRule(line)!, edit) : line))
  const { type = '', control = '', module = '' } = edit.wanted
  const added: Rule = { type, control, module, arguments: wordsOf(edit.arguments ?? []) }
  return lines.flatMap((line, at) => {
    if (!matchesRule(line)) return [line]
    const neighbours = state === 'before' ? lines.slice(0, at).reverse() : lines.slice(at + 1)
    if (matchesRule(neighbours.find(isActiveLine), added)) return [line]
    return state === 'before' ? [writeRule(added), line] : [line, writeRule(added)]
  })
}

const isActiveLine = (line: string) => !/^\s*(#|$)/.test(line)

function editLine(line: string, current: Rule, { state, wanted, arguments: given }: PamEdit): string {
  const words = wordsOf(given ?? [])
  const next: Rule = {
    type: wanted.type ?? current.type,
    control: wanted.control ?? current.control,
    module: wanted.module ?? current.module,
    arguments: given === undefined ? current.arguments : words,
  }
  const after: Rule = {
    updated: next,
    args_present: { ...current, arguments: withArguments(current.arguments, words) },
    args_absent: { ...current, arguments: current.arguments.filter((one) => !words.includes(one)) },
  }[state as 'updated' | 'args_present' | 'args_absent']
  const isUnchanged = isSame(after, current) && after.arguments.join(' ') === current.arguments.join(' ')
  return isUnchanged ? line : writeRule(after)
}

/** Adds module arguments. `key=value` replaces an existing value of the same key. */
function withArguments(current: readonly string[], words: readonly string[]): string[] {
  const keyOf = (word: string) => word.replace(/=.*/s, '=')
  const result = [...current]
  for (const word of words) {
    const at = result.findIndex((one) => (word.includes('=') ? keyOf(one) === keyOf(word) : one === word))
    if (at < 0) result.push(word)
    else result[at] = word
  }
  return result
}

function readRule(line: string): Rule | undefined {
  const [, type, control, module, rest] =
    /^\s*(-?(?:auth|account|session|password))\s+(\[[^\]]*\]|\S+)\s+(\S+)\s*(.*?)\s*$/.exec(line) ?? []
  if (type === undefined) return undefined
  return { type, control: control!, module: module!, arguments: wordsOf([rest!]) }
}

/** Splits texts into words. A word in brackets may contain spaces. */
const wordsOf = (texts: readonly string[]) => texts.flatMap((text) => text.match(/\[[^\]]*\]|\S+/g) ?? [])

const normalizeControl = (control: string) =>
  control
    .replaceAll(/\s*=\s*/g, '=')
    .replaceAll(/\s+/g, ' ')
    .replace('[ ', '[')
    .replace(' ]', ']')

const isSame = (one: RuleName, other: RuleName) =>
  one.type === other.type &&
  normalizeControl(one.control) === normalizeControl(other.control) &&
  one.module === other.module

const writeRule = ({ type, control, module, arguments: words }: Rule) =>
  [`${type.padEnd(10)} ${normalizeControl(control)}`, module, ...words].join(' ')
