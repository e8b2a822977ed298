import type { ErrorCode, YAMLError } from 'yaml'
import { parseDocuments } from './documents.js'
import { lineEndProblem } from './line-ends.js'
import { dataOf, type Restrictions, type ScalarResolver } from './yaml-data.js'

interface ParsedDocument {
  readonly value: unknown
  /** Returns `NAME:LINE:COLUMN`. */
  readonly place: () => string
}

/**
 * Parses the YAML documents of another program, which has its own rules for scalars. The last of two equal keys wins.
 * @throws Error that begins with `NAME:LINE:COLUMN`. It does not quote the text, which may have secrets
 */
export function parseYamlStream(
  name: string,
  text: string,
  resolve: ScalarResolver,
  restrictions: Restrictions = {},
): ParsedDocument[] {
  const lineEnds = lineEndProblem({ path: 'this text', text }, 'yaml')
  if (lineEnds) throw new Error(`${name}:1:1: ${lineEnds.message}; ${lineEnds.hint}`)
  const refuse = (offset: number, message: string): never => {
    throw new Error(`${placeIn(name, text, offset)}: ${message}`)
  }
  /** Go needs no space between a quote or a bracket and a comment. */
  const isTolerated = ({ message, pos }: YAMLError): boolean =>
    message.startsWith('Comments must be separated') && /["'\]}]/.test(text.charAt(pos[0] - 1))
  const options = {
    schema: 'failsafe',
    resolveKnownTags: false,
    uniqueKeys: false,
    logLevel: 'silent',
  } as const
  return parseDocuments(text, options).map(({ errors, contents }) => {
    const error = errors.find((each) => !isTolerated(each))
    if (error) refuse(error.pos[0], messages[error.code] ?? error.message)
    return {
      value: dataOf(contents, { ...restrictions, resolve, refuse }),
      place: () => placeIn(name, text, contents?.range[0] ?? 0),
    }
  })
}

/** Returns `NAME:LINE:COLUMN` for an offset in a text. */
export function placeIn(name: string, text: string, offset: number): string {
  const lines = text.slice(0, offset).split('\n')
  return `${name}:${lines.length}:${lines.at(-1)!.length + 1}`
}

/** These replace the parser's messages that quote the text, or name no remedy. */
const messages: Partial<Record<ErrorCode, string>> = {
  BAD_DIRECTIVE: 'this directive is not valid: quote a key that begins with %',
  BAD_DQ_ESCAPE: 'this is not a valid escape: write a value with a backslash in single quotes',
  BAD_SCALAR_START: 'a value cannot begin with this character: quote it',
  BLOCK_IN_FLOW: 'this cannot be inside brackets: quote the value',
  MULTILINE_IMPLICIT_KEY: 'this is not a valid key: check the colon and the indentation, or quote the value',
  RESOURCE_EXHAUSTION: 'nested too deeply to be read',
  TAG_RESOLVE_FAILED: 'this tag is not valid: quote a value that begins with !',
  UNEXPECTED_TOKEN: 'this text is unexpected: check the indentation and the brackets, or quote the value',
}

/** Returns JSON for a program that reads it as YAML, which refuses or folds some characters unless they are escaped. */
export const jsonForYaml = (data: unknown): string =>
  JSON.stringify(data).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
