import { regexEscape } from '../../expression/helpers/text.js'

/** Matches a template tag in either language. */
export const tag = /<%[\s\S]*?%>|\{\{[\s\S]*?\}\}/

/** Returns a pattern for all strings that a template can produce: tags match anything, and other text matches literally. */
export function tagPattern(written: string): RegExp {
  const literalParts = written.split(new RegExp(tag, 'g')).map(regexEscape)
  return new RegExp(`^${literalParts.join('.*')}$`, 's')
}
