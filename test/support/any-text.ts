import fc from 'fast-check'

/** The first surrogate code point, and the first code point after the surrogates. */
const [halves, after] = [0xd800, 0xe000]

/**
 * Generates any Unicode string. Equivalent to `fc.string({ unit: 'binary' })`, which takes seconds to start because it
 * builds a table of all 1,112,064 characters.
 */
export const anyText = (): fc.Arbitrary<string> => fc.string({ unit: character })

const character = fc.nat(0x10ffff - (after - halves)).map(
  (index) => String.fromCodePoint(index < halves ? index : index + (after - halves)),
  (value) => {
    const code = typeof value === 'string' ? (value.codePointAt(0) ?? -1) : -1
    if (code < 0 || value !== String.fromCodePoint(code)) throw new Error('not one character')
    return code < halves ? code : code - (after - halves)
  },
)
