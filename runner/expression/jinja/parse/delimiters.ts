/** How a template is written: its marks, and what happens to the white space around them. Names are Jinja's own. */
export interface Delimiters {
  readonly trim_blocks: boolean
  readonly lstrip_blocks: boolean
  readonly variable_start_string: string
  readonly variable_end_string: string
  readonly block_start_string: string
  readonly block_end_string: string
  readonly comment_start_string: string
  readonly comment_end_string: string
  /** A line that begins with it is a statement; '' for none. */
  readonly line_statement_prefix: string
  readonly line_comment_prefix: string
  readonly newline_sequence: string
  /** Whether `\n` in a string is a line break: in template files and conditions, but not in strings of YAML. */
  readonly hasEscapes: boolean
}

/** What Ansible gives its templates. */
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

/** A text that is no Jinja; `at` is an offset into it. */
export class JinjaSyntaxError extends Error {
  constructor(
    message: string,
    readonly at: number,
  ) {
    super(message)
  }
}

/** `#jinja2: lstrip_blocks: True, trim_blocks: False` as a template's first line. */
export function delimitersOf(source: string, given: Delimiters): { delimiters: Delimiters; start: number } {
  const header = /^#jinja2:([^\n]*)\n/.exec(source)
  if (!header) return { delimiters: given, start: 0 }
  const own = header[1]!.split(',').map((pair) => {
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
  return { delimiters: { ...given, ...Object.fromEntries(own) }, start: header[0].length }
}
