import * as fc from 'fast-check'

/** The first surrogate code point, and the first code point after the surrogates. */
const [surrogateStart, surrogateEnd] = [0xd800, 0xe000]

/**
 * Generates any Unicode string. Equivalent to `fc.string({ unit: 'binary' })`, which takes seconds to start because it
 * builds a table of all 1,112,064 characters.
 */
export const anyText = (): fc.Arbitrary<string> => fc.string({ unit: character })

const character = fc.nat(0x10ffff - (surrogateEnd - surrogateStart)).map(
  (index) => String.fromCodePoint(index < surrogateStart ? index : index + (surrogateEnd - surrogateStart)),
  (value) => {
    const code = typeof value === 'string' ? (value.codePointAt(0) ?? -1) : -1
    if (code < 0 || value !== String.fromCodePoint(code)) throw new Error('not one character')
    return code < surrogateStart ? code : code - (surrogateEnd - surrogateStart)
  },
)
