/** A text to search for. `edges` is the number of adjacent base64 characters on each side that also encode part of it. */
export interface Form {
  readonly text: string
  readonly edges?: readonly [before: number, after: number]
}

/** The minimum length of a text. Masking shorter ones would blank out much of the output. */
export const minSecretLength = 4

const base64Character = /[A-Za-z0-9+/=_-]/

/** Finds any number of texts in a single pass over the input. */
export interface Matcher {
  add(form: Form): void
  replace(input: string, replacement: string): string
}

/**
 * Creates a matcher that indexes texts by their first four characters. A table of their rolling hashes rules out almost every
 * input position without a map lookup.
 */
export function createMatcher(): Matcher {
  const byStart = new Map<string, Form[]>()
  const hashes = new Uint8Array(0x10000)

  const formAt = (input: string, start: number): Form | undefined =>
    byStart
      .get(input.slice(start, start + minSecretLength))
      ?.find(({ text }) => input.startsWith(text, start))

  return {
    add(form) {
      if (form.text.length < minSecretLength) return
      const key = form.text.slice(0, minSecretLength)
      const forms = byStart.get(key) ?? []
      if (forms.some(({ text }) => text === form.text)) return
      // Sort longest first, so that the longest match is replaced if two texts share a prefix.
      byStart.set(
        key,
        [...forms, form].sort((a, b) => b.text.length - a.text.length),
      )
      let hash = 0
      for (let at = 0; at < minSecretLength; at++) hash = next(hash, form.text.charCodeAt(at))
      hashes[hash] = 1
    },
    replace(input, replacement) {
      let output = ''
      let done = 0
      let hash = 0
      for (let at = 0; at < input.length; at++) {
        hash = next(hash, input.charCodeAt(at))
        const start = at - minSecretLength + 1
        if (hashes[hash] === 0 || start < done) continue
        const form = formAt(input, start)
        if (!form) continue
        const end = start + form.text.length
        const [before, after] = form.edges ?? [0, 0]
        output += input.slice(done, Math.max(done, extendBoundary(input, start, -before))) + replacement
        done = extendBoundary(input, end, after)
        at = done - 1
      }
      return done === 0 ? input : output + input.slice(done)
    },
  }
}

/** Updates the rolling hash of the last four characters. Older characters are shifted out. */
function next(hash: number, character: number): number {
  return ((hash << 4) ^ character) & 0xffff
}

/** Moves a boundary across up to `by` base64 characters. A negative `by` moves it to the left. */
function extendBoundary(input: string, from: number, by: number): number {
  let border = from
  for (let left = Math.abs(by); left > 0; left--) {
    const character = by < 0 ? input[border - 1] : input[border]
    if (character === undefined || !base64Character.test(character)) break
    border += Math.sign(by)
  }
  return border
}
