const isBlank = (char: string | undefined): boolean =>
  char === ' ' || char === '\n' || char === '\t' || char === '\r' || char === undefined

const isFlowMark = (char: string | undefined): boolean =>
  char === ',' || char === '[' || char === ']' || char === '{' || char === '}'

function lineEnd(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? text.length : end
}

function quotedEnd(text: string, start: number): number {
  const quote = text[start]
  for (let at = start + 1; at < text.length; at++)
    if (quote === '"' ? text[at] === '\\' : text[at] === "'" && text[at + 1] === "'") at++
    else if (text[at] === quote) return at + 1
  return text.length
}

function plainEnd(text: string, start: number, isInFlow: boolean): number {
  let at = start + 1
  for (; at < text.length; at++) {
    const char = text[at]
    if (char === '\n' || (isInFlow && isFlowMark(char))) break
    if (char === ':' ? isBlank(text[at + 1]) : char === ' ' && text[at + 1] === '#') break
  }
  while (at > start + 1 && isBlank(text[at - 1])) at--
  return at
}

/** Returns the end of the last line of a block scalar. Its lines are empty, or indented more than its key. */
function blockEnd(text: string, header: number, keyColumn: number): number {
  for (let end = lineEnd(text, header); ; end = lineEnd(text, end + 1)) {
    let first = end + 1
    while (text[first] === ' ') first++
    if (first >= text.length || (!isBlank(text[first]) && first - end - 1 <= keyColumn)) return end
  }
}

/** Estimates how many tokens the YAML lexer finds in a text, in a small part of the lexer's time. */
export function estimateTokens(text: string): number {
  let [count, depth, lineStart, keyColumn] = [0, 0, 0, 0]
  for (let at = 0; at < text.length; count++) {
    const char = text[at]
    if (char === '\n' || char === '\r') {
      at += char === '\r' ? 2 : 1
      lineStart = at
    } else if (isBlank(char)) while (text[at] === ' ' || text[at] === '\t') at++
    else if (char === '#') at = lineEnd(text, at)
    else if (isFlowMark(char)) {
      if (char !== ',') depth = Math.max(0, depth + (char === '[' || char === '{' ? 1 : -1))
      at++
    } else if (char === ':' && (depth > 0 || isBlank(text[at + 1]))) at++
    else if (char === '&' || char === '!' || char === '*')
      while (!isBlank(text[at]) && !isFlowMark(text[at])) at++
    else if (depth === 0 && (char === '|' || char === '>')) at = blockEnd(text, at, keyColumn)
    else {
      keyColumn = at - lineStart
      if (char === '"' || char === "'") at = quotedEnd(text, at)
      else if ((char === '-' || char === '?') && isBlank(text[at + 1])) at++
      else if (at === lineStart && text.startsWith('---', at)) at += 3
      else {
        at = plainEnd(text, at, depth > 0)
        // The lexer announces a plain scalar with a marker.
        count++
      }
    }
  }
  return count
}
