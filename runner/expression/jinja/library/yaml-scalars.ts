/** Patterns of plain scalars that YAML 1.1 parses as non-strings: booleans, null, numbers and timestamps. */
const nonStringPatterns = [
  /^(?:yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF)$/,
  /^(?:~|null|Null|NULL||<<|=)$/,
  /^[-+]?(?:0b[01_]+|0[0-7_]+|0|[1-9][0-9_]*|0x[0-9a-fA-F_]+|[1-9][0-9_]*(?::[0-5]?[0-9])+)$/,
  /^[-+]?(?:[0-9][0-9_]*\.[0-9_]*(?:[eE][-+][0-9]+)?|\.[0-9][0-9_]*(?:[eE][-+][0-9]+)?|[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*|\.(?:inf|Inf|INF))$/,
  /^\.(?:nan|NaN|NAN)$/,
  /^\d{4}-\d\d-\d\d$/,
  /^\d{4}-\d\d?-\d\d?(?:[Tt]|[ \t]+)\d\d?:\d\d:\d\d(?:\.\d*)?(?:[ \t]*(?:Z|[-+]\d\d?(?::\d\d)?))?$/,
]

export const parsesAsNonString = (text: string): boolean =>
  nonStringPatterns.some((pattern) => pattern.test(text))

/** Returns the scalar styles that PyYAML's rules allow for a string. */
export function analyseScalar(text: string, inFlow: boolean): { isPlain: boolean; isSingleQuoted: boolean } {
  if (text === '') return { isPlain: !inFlow, isSingleQuoted: true }
  const hasSpecial = /[^\n\x20-\x7e\x85\xa0-\ufefe\uff00-\ufffd]/.test(
    text.replace(/[\u{10000}-\u{10ffff}]/gu, ''),
  )
  const isSingleQuoted = !hasSpecial && !/ [\n\x85\u2028\u2029]|[\n\x85\u2028\u2029] /.test(text)
  const isPlain = isSingleQuoted && !/^ | $|[\n\x85\u2028\u2029]/.test(text) && !hasIndicator(text, inFlow)
  return { isPlain, isSingleQuoted }
}

/** Whether the text contains a YAML indicator that would change the meaning of a plain scalar. */
function hasIndicator(text: string, inFlow: boolean): boolean {
  if (/^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[?:-](?:\s|$))/.test(text)) return true
  if (/:(?:\s|$)|\s#/.test(text)) return true
  return inFlow && /^[?:]|[,?[\]{}:]/.test(text)
}
