import { parseLimitedJson } from '../../../../json.js'
import { fail } from '../../values/values.js'

export interface Token {
  readonly kind: 'name' | 'literal' | 'number' | 'sign'
  /** The text of an operator or name, or the parsed value of a literal. */
  readonly value: unknown
}

const tokenPattern =
  /\s+|([A-Za-z_]\w*)|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|`((?:[^`\\]|\\.)*)`|(-?\d+)|(\[\?|\[\]|&&|\|\||==|!=|<=|>=|[.*[\],:{}()&|!<>@])/y

export function tokensOf(text: string): Token[] {
  const tokens: Token[] = []
  tokenPattern.lastIndex = 0
  while (tokenPattern.lastIndex < text.length) {
    const at = tokenPattern.lastIndex
    const match = tokenPattern.exec(text)
    if (!match) return fail(`json_query: unexpected '${text[at]}' at position ${at + 1} in ${text}`)
    const [, name, quoted, raw, json, number, sign] = match
    if (name !== undefined) tokens.push({ kind: 'name', value: name })
    else if (quoted !== undefined) tokens.push({ kind: 'name', value: parseJsonOrFail(`"${quoted}"`) })
    else if (raw !== undefined) tokens.push({ kind: 'literal', value: raw.replaceAll("\\'", "'") })
    else if (json !== undefined) tokens.push({ kind: 'literal', value: literal(json.replaceAll('\\`', '`')) })
    else if (number !== undefined) tokens.push({ kind: 'number', value: Number(number) })
    else if (sign !== undefined) tokens.push({ kind: 'sign', value: sign })
  }
  return tokens
}

function parseJsonOrFail(json: string): unknown {
  try {
    return parseLimitedJson(json)
  } catch {
    return fail(`json_query: ${json} is not valid JSON`)
  }
}

/** Parses a backtick literal as JSON, falling back to an unquoted string. */
function literal(text: string): unknown {
  try {
    return parseLimitedJson(text)
  } catch {
    return text.trimStart()
  }
}
