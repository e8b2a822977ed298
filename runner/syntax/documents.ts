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

/** The input limit. This parser uses up to 160 bytes of memory per character. */
const maxLength = 10_000_000
const tooLong =
  'this is too long: YAML may have 20 MB, and 10 MB with anchors, tags or quoted text over several lines'

/** The maximum number of errors kept per document. One stray bracket can cause an error on everything after it. */
const maxErrors = 1000

/** Parses all documents like `parseAllDocuments` from `yaml`, but allows any indentation inside quotes and brackets. */
export function parseDocuments(text: string, options: Options): Document.Parsed[] {
  if (text.length > maxLength) {
    const errorDocument = new Document(null, options) as Document.Parsed
    errorDocument.errors.push(new YAMLParseError([0, 1], 'IMPOSSIBLE', tooLong))
    return [errorDocument]
  }
  const [lexer, parser] = [lenientLexer(), new Parser()]
  function* tokens() {
    for (const lexeme of lexer.lex(text)) yield* parser.next(lexeme)
    yield* parser.end()
  }
  const documents = [...new Composer(options).compose(tokens())]
  for (const { errors } of documents) errors.splice(maxErrors)
  return documents
}
