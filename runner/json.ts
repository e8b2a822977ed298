/** Limits for YAML and JSON input, which bound memory use and recursion depth. */
export const maxDepth = 100
export const maxLength = 20_000_000

/** Thrown if the text exceeds a limit, even if it is valid JSON. */
export class JsonLimitError extends SyntaxError {}

/** @throws JsonLimitError */
export function checkJsonLimits(text: string, lengthLimit = maxLength): void {
  if (text.length > lengthLimit) throw new JsonLimitError(`it is longer than ${lengthLimit / 1_000_000} MB`)
  let depth = 0
  let isQuoted = false
  for (let at = 0; at < text.length; at++) {
    const char = text[at]
    if (char === '"') isQuoted = !isQuoted
    else if (isQuoted) at += Number(char === '\\')
    else if (char === ']' || char === '}') depth--
    else if ((char === '[' || char === '{') && ++depth > maxDepth + 1)
      throw new JsonLimitError(`it is nested deeper than ${maxDepth} levels`)
  }
}

/** Parses JSON from an external source. @throws SyntaxError if it is invalid or exceeds a limit */
export function parseLimitedJson(text: string, lengthLimit = maxLength): unknown {
  checkJsonLimits(text, lengthLimit)
  return JSON.parse(text)
}

/** Whether a value is an object other than a list. */
export const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
