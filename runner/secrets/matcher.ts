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
  /** Of two forms with the same text, the one with the lower rank counts, or else the first. */
  add(form: Form, rank: number): void
  replace(input: string, replacement: string): string
}

interface Entry {
  readonly form: Form
  readonly rank: number
}

/** A node of a trie, for the texts with a common beginning. It sorts them into its children only when a search reaches it. */
interface Branch {
  unsorted: Entry[]
  /** The text that ends here. */
  whole?: Entry
  children?: Map<number, Branch>
}

/** The number of texts that a search compares one by one. */
const maxCompared = 8

const better = (known: Entry | undefined, other: Entry): Entry =>
  !known || (other.form.text.length - known.form.text.length || known.rank - other.rank) > 0 ? other : known

function addTo(branches: Map<number, Branch>, key: number, entry: Entry): void {
  const branch = branches.get(key)
  if (branch) branch.unsorted.push(entry)
  else branches.set(key, { unsorted: [entry] })
}

function split(branch: Branch, depth: number): void {
  branch.children ??= new Map()
  for (const entry of branch.unsorted)
    if (entry.form.text.length === depth) branch.whole = better(branch.whole, entry)
    else addTo(branch.children, entry.form.text.charCodeAt(depth), entry)
  branch.unsorted = []
}

/** Returns the longest text that the input has at a position. */
function formAt(root: Branch, input: string, start: number): Form | undefined {
  let found: Entry | undefined
  for (let branch: Branch | undefined = root, depth = 0; branch; depth++) {
    if (branch.unsorted.length > (branch.children ? 0 : maxCompared)) split(branch, depth)
    if (branch.whole) found = branch.whole
    for (const entry of branch.unsorted)
      if (input.startsWith(entry.form.text, start)) found = better(found, entry)
    branch = branch.children?.get(input.charCodeAt(start + depth))
  }
  return found?.form
}

/**
 * Creates a matcher that indexes texts by the rolling hash of their first four characters. A table of these hashes rules out
 * almost every input position without a map lookup.
 */
export function createMatcher(): Matcher {
  const byHash = new Map<number, Branch>()
  const hashes = new Uint8Array(0x10000)

  return {
    add(form, rank) {
      if (form.text.length < minSecretLength) return
      let hash = 0
      for (let at = 0; at < minSecretLength; at++) hash = next(hash, form.text.charCodeAt(at))
      hashes[hash] = 1
      addTo(byHash, hash, { form, rank })
    },
    replace(input, replacement) {
      let output = ''
      let done = 0
      let hash = 0
      for (let at = 0; at < input.length; at++) {
        hash = next(hash, input.charCodeAt(at))
        const start = at - minSecretLength + 1
        if (hashes[hash] === 0 || start < done) continue
        const form = formAt(byHash.get(hash)!, input, start)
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
