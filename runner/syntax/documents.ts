import {
  Composer,
  Document,
  type DocumentOptions,
  Lexer,
  type ParseOptions,
  Parser,
  type SchemaOptions,
  YAMLParseError,
} from 'yaml'
import { maxLength } from '../json.js'
import { estimateTokens } from './token-estimate.js'

type Options = ParseOptions & DocumentOptions & SchemaOptions

/** The lexer internals that handle multi-line quoted scalars and flow collections. */
interface LexerInternals {
  indentNext: number
  parseQuotedScalar(): Generator<string, unknown>
  parseFlowCollection(): Generator<string, unknown>
}

/** Creates a lexer that allows any indentation inside quotes and brackets, as PyYAML does. Real playbooks rely on this. */
function lenientLexer(): Lexer {
  const lexer = new Lexer()
  const internals = lexer as unknown as LexerInternals
  for (const name of ['parseQuotedScalar', 'parseFlowCollection'] as const) {
    const strict = internals[name]
    internals[name] = function* (this: LexerInternals) {
      const { indentNext } = this
      this.indentNext = 0
      try {
        return yield* strict.call(this)
      } finally {
        if (this.indentNext === 0) this.indentNext = indentNext
      }
    }
  }
  return lexer
}

/** The limit on nodes expanded from aliases. Without it, a small file could expand into a huge tree. */
export const maxNodes = 1_000_000

/** The parser uses up to 110 bytes of memory for each token. */
const maxTokens = 15_000_000

/** The maximum number of errors kept per document. One stray bracket can cause an error on everything after it. */
const maxErrors = 1000

/** Counts with the lexer alone, which keeps nothing in memory. A character gives at most a token and two markers. */
function hasMoreTokens(text: string, limit: number): boolean {
  if (3 * text.length + 3 <= limit) return false
  // The lexer needs over 10 s to reach the limit.
  if (estimateTokens(text) > limit) return true
  let count = 0
  for (const _ of lenientLexer().lex(text)) if (++count > limit) return true
  return false
}

/** Parses all documents like `parseAllDocuments` from `yaml`, but allows any indentation inside quotes and brackets. */
export function parseDocuments(text: string, options: Options, tokenLimit = maxTokens): Document.Parsed[] {
  const tooLong = (limit: string): Document.Parsed[] => {
    const document = new Document(null, options) as Document.Parsed
    document.errors.push(new YAMLParseError([0, 1], 'IMPOSSIBLE', `this is too long: YAML may have ${limit}`))
    return [document]
  }
  if (text.length > maxLength) return tooLong(`${maxLength / 1_000_000} MB`)
  if (hasMoreTokens(text, tokenLimit)) return tooLong(`${tokenLimit} tokens`)
  const parser = new Parser()
  function* tokens() {
    for (const lexeme of lenientLexer().lex(text)) yield* parser.next(lexeme)
    yield* parser.end()
  }
  const documents = [...new Composer(options).compose(tokens())]
  for (const { errors } of documents) errors.splice(maxErrors)
  return documents
}
