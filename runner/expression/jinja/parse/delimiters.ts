/** The template syntax: delimiters and whitespace control. The option names are Jinja's. */
export interface Delimiters {
  readonly trim_blocks: boolean
  readonly lstrip_blocks: boolean
  readonly variable_start_string: string
  readonly variable_end_string: string
  readonly block_start_string: string
  readonly block_end_string: string
  readonly comment_start_string: string
  readonly comment_end_string: string
  /** A line with this prefix is a statement. '' disables line statements. */
  readonly line_statement_prefix: string
  readonly line_comment_prefix: string
  readonly newline_sequence: string
  /** Whether string literals process escapes such as `\n`. True in template files and conditions, false in YAML strings. */
  readonly hasEscapes: boolean
}

/** Ansible's default template syntax. */
export const ansibleDelimiters: Delimiters = {
  trim_blocks: true,
  lstrip_blocks: false,
  variable_start_string: '{{',
  variable_end_string: '}}',
  block_start_string: '{%',
  block_end_string: '%}',
  comment_start_string: '{#',
  comment_end_string: '#}',
  line_statement_prefix: '',
  line_comment_prefix: '',
  newline_sequence: '\n',
  hasEscapes: true,
}

/** A Jinja syntax error. `at` is the offset in the source. */
export class JinjaSyntaxError extends Error {
  constructor(
    message: string,
    readonly at: number,
  ) {
    super(message)
  }
}

/** Applies a first-line header such as `#jinja2: lstrip_blocks: True`, and returns the offset after it. */
export function delimitersOf(source: string, given: Delimiters): { delimiters: Delimiters; start: number } {
  const header = /^#jinja2:([^\n]*)\n/.exec(source)
  if (!header) return { delimiters: given, start: 0 }
  const overrides = header[1]!.split(',').map((pair) => {
    const [name = '', value = ''] = pair.split(/:(.*)/s).map((part) => part.trim())
    if (!Object.hasOwn(given, name) || name === 'hasEscapes')
      throw new JinjaSyntaxError(`'${name}' is not an option of a #jinja2: header`, source.indexOf(name, 8))
    if (typeof given[name as keyof Delimiters] === 'boolean')
      return [name, /^(?:true|yes|on|1)$/i.test(value)]
    return [
      name,
      value
        .replace(/^(['"])(.*)\1$/, '$2')
        .replace('\\r', '\r')
        .replace('\\n', '\n'),
    ]
  })
  return { delimiters: { ...given, ...Object.fromEntries(overrides) }, start: header[0].length }
}
