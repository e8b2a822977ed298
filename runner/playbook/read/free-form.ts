import { sumBy } from '../../sum.js'
import { controlEscapes } from '../../syntax/escapes.js'
import type { MappingEntry, ScalarNode } from '../../syntax/node.js'
import { resolvePlain } from '../../syntax/scalars.js'
import { dialectOf } from '../dialect.js'

/** Matches the `key=value` words that Ansible extracts from a command line as module arguments (`parse_kv`). */
const options = /^(creates|removes|chdir|executable|stdin|stdin_add_newline|strip_empty_ends|warn)=([\s\S]+)$/

/** Matches one word. Quoted strings and template tags may contain spaces. */
const word = /(?:"(?:\\.|[^"\\])*"|'[^']*'|<%[\s\S]*?%>|\{\{[\s\S]*?\}\}|[^\s"'])+/g

/** Captures a lone backslash. The other alternatives skip escapes, quoted strings and template tags. */
const continuation = /(?<=^|[ \n])(\\(?: *\n| +|$))|\\.|"(?:\\.|[^"\\])*"|'[^']*'|<%.*?%>|\{\{.*?\}\}/gs

/**
 * Removes lone backslashes, as Ansible does, so that line continuations still work after YAML has folded the lines. Outside Jinja
 * files, valid shell syntax is kept: a real continuation, and an escaped space as in `cut -d \  -f1`.
 */
function withoutContinuations({ value, span }: ScalarNode, isShell = false): string {
  return String(value ?? '').replace(continuation, (part, lone: string | undefined) =>
    lone !== undefined &&
    (dialectOf(span).dropsLoneBackslashes || lone === '\\ ' || (!isShell && lone.endsWith('\n')))
      ? ''
      : part,
  )
}

/** Splits a free-form command such as `touch /a creates=/a` into the command line and its options. */
export function freeFormArguments(name: string, node: ScalarNode, isShell: boolean): MappingEntry[] {
  const text = withoutContinuations(node, isShell)
  const found: MappingEntry[] = []
  const rest = text.replace(word, (each) => {
    const [, key, raw] = options.exec(each) ?? []
    if (key === undefined) return each
    found.push({ key, keySpan: node.span, value: { ...wordNode(raw!, node), value: wordText(raw!, node) } })
    return ''
  })
  const line: ScalarNode =
    rest === String(node.value ?? '') ? node : { ...node, value: found.length === 0 ? rest : rest.trim() }
  return [{ key: name, keySpan: node.span, value: line }, ...found]
}

const tag = String.raw`\{\{(?:(?!\}\}).)*\}\}`
/** Returns the pattern for a quoted value. Quotes inside a Jinja tag do not end it. */
const quoted = (mark: string): string => String.raw`${mark}(?:${tag}|\\${mark}|(?!${tag})[^${mark}])*${mark}`
const pair = new RegExp(
  String.raw`\s*((?!\d)(?:\w|${tag})+)=(${quoted('"')}|${quoted("'")}|<%=.*?%>|(?:${tag}|\S)*)`,
  'gys',
)

/** Parses Ansible's short argument form, `src=a dest='b c'`. Returns undefined if the text has another form. */
export function argumentWords(node: ScalarNode): MappingEntry[] | undefined {
  const text = withoutContinuations(node)
  const words = [...text.matchAll(pair)]
  const length = sumBy(words, (each) => each[0].length)
  if (words.length === 0 || text.slice(length).trim() !== '') return undefined
  return words.map(([, key, raw]) => ({ key: key!, keySpan: node.span, value: wordNode(raw!, node) }))
}

/** Types an unquoted value by the YAML rules. In Jinja files it stays a string, which `mode=0644` relies on. */
function wordNode(raw: string, node: ScalarNode): ScalarNode {
  const text = wordText(raw, node)
  return {
    ...node,
    value: text === raw && !dialectOf(node.span).readsWordsAsText ? resolvePlain(raw).value : text,
    raw,
  }
}

/** Unquotes a value. In Jinja files it also expands escapes, so `content="a\n"` ends with a newline, as in Ansible. */
function wordText(raw: string, { span }: ScalarNode): string {
  const text = unquoted(raw)
  return dialectOf(span).readsWordsAsText
    ? text.replace(
        /\\(?:([\\'"abfnrtv])|x([\da-fA-F]{2})|u([\da-fA-F]{4}))/g,
        (_, sign?: string, x?: string, u?: string) =>
          sign === undefined
            ? String.fromCharCode(Number.parseInt(x ?? u!, 16))
            : (controlEscapes[sign] ?? sign),
      )
    : text
}

function unquoted(word: string): string {
  return /^(["'])([\s\S]*)\1$/.exec(word)?.[2] ?? word
}
