import { isSecretGroup, isSecretSetting, looksLikeVariable } from './names.js'

/** A secret in a text. */
export interface Found {
  readonly start: number
  readonly end: number
  /** The setting that it is the value of. Empty if its form gives it away, as in a URL. */
  readonly name: string
}

type Finder = (text: string) => Found[]

const quotedOrWord = /"(?:\\.|[^"\\\n])*"|'[^'\n]*'|[^\s\\]\S*/y
const restOfLine = /.*/y
const unquoted = (value: string): string => value.trim().replace(/^(["'])(.*)\1,?$/s, '$2')

function readAt(text: string, at: number, pattern: RegExp): string {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0] ?? ''
}

/** Bounds the work for each match in a long line. */
const maxLineLength = 300

const lineBefore = (text: string, at: number): string => {
  const near = text.slice(Math.max(0, at - maxLineLength), at)
  return near.slice(near.lastIndexOf('\n') + 1)
}

/** Returns the rest of a line, and the following lines that are indented further than `column` or are items of its list. */
const blockAt = (text: string, at: number, column: number): string =>
  readAt(text, at, new RegExp(String.raw`.*(?:\n+(?:[ \t]{${column + 1}}| {${column}}- ).*)*`, 'y'))

/** Finds the values after each match of `pattern`, whose first group is the name. */
const byName =
  (
    pattern: RegExp,
    read: (text: string, start: number, match: RegExpExecArray) => { value: string; isVariable?: boolean },
  ): Finder =>
  (text) =>
    [...text.matchAll(pattern)].flatMap((match) => {
      const [name, start] = [match[1]!, match.index + match[0].length]
      // Most names are harmless with any value. Do not read their values, which may be long.
      if (!/^[A-Z][A-Z\d_]*$/.test(name) && !isSecretSetting(name, 'https://x', false)) return []
      const { value, isVariable = false } = read(text, start, match)
      return isSecretSetting(name, unquoted(value), isVariable)
        ? [{ start, end: start + value.length, name }]
        : []
    })

/** `name: value` in YAML and JSON, and `name = value` in TOML. */
const keys = byName(
  /(?<![\w./-])(?<!:\/\/[^\s@]{0,200})([\w./-]+)\+?["']?(?:[ \t]*:(?=[\s"'])|[ \t]+=)[ \t]*/g,
  (text, start, match) => {
    const before = lineBefore(text, match.index)
    const isInline = /[{,]\s*["']?$/.test(before)
    const value = isInline
      ? readAt(text, start, /"(?:\\.|[^"\\])*"|'[^']*'|[^,}\n]*/y)
      : blockAt(text, start, /^[\s#-]*/.exec(before)![0].length)
    // The keys of a nested mapping are examined one by one.
    const isMapping = /^(?:\s*\n\s*[\w./-]+:\s|\{)/.test(value) && !isSecretGroup(match[1]!)
    return { value: isMapping ? '' : value, isVariable: looksLikeVariable(match[1]!) }
  },
)

/** The pairs of kubeadm's arguments and of a container's environment. */
const pairs = byName(/\bname"?: *["']?([\w.-]+)["']?,?\s*"?value"?: */g, (text, start, match) => ({
  value: blockAt(text, start, Math.max(0, lineBefore(text, start).lastIndexOf('value'))),
  isVariable: /^[A-Z][A-Z\d_]*$/.test(match[1]!),
}))

/** `name=value`. The value ends with the quotes around the pair, with a list item or a variable's line, or with its word. */
const assignments = byName(/(?<![\w.-])-*([\w.][\w.-]*)=/g, (text, start, match) => {
  const before = lineBefore(text, match.index)
  const [, quote] = /(?:^|[\s=[,])(["'])[^\s"']*$/.exec(before) ?? []
  const isDeclared = /(?:^|\n|\bexport |\bEnvironment=|(?:^|\s)(?:-e|--env)[ =])["']?$/.test(before)
  const isLine = /^[ \t]*- \S*$/.test(before) || (before === '' && !match[0].startsWith('-'))
  const end = quote ? new RegExp(`[^${quote}\\n]*`, 'y') : isLine ? restOfLine : quotedOrWord
  return {
    value: readAt(text, start, /[?&]$/.test(before) ? /[^\s&"']*/y : end),
    isVariable: looksLikeVariable(match[1]!) || (isDeclared && before !== '' && /^[A-Z]+$/.test(match[1]!)),
  }
})

/** `--name value`. The installer of k3s puts each argument on a line of its own. */
const flags = byName(/(?<![^\s"'])--([\w-]+)["']?[\s\\]+(?!["']?-)/g, (text, start) => ({
  value: readAt(text, start, quotedOrWord),
}))

const byForm =
  (pattern: RegExp): Finder =>
  (text) =>
    [...text.matchAll(pattern)].map((match) => {
      const [start, end] = match.indices![1]!
      return { start, end, name: '' }
    })

// A password may contain slashes and at signs.
const urlLogins = byForm(/:\/\/([^/\s:"']*:(?!\d+[/,"'])[^\s"]*|[^/\s"',]+)@(?!sha256:)/dg)

/** The rest of these URLs is a token, whatever the setting is called. */
const webhookPrefixes = [
  String.raw`hooks\.[\w.-]+/\w+/`,
  String.raw`[\w.:-]+/(?:api/webhooks|hooks|webhookb2|integrations/v1/\w+)/(?=[\w/@-]{20})`,
  String.raw`api\.telegram\.org/bot`,
  String.raw`(?:hc-ping\.com|nosnch\.in|chat\.googleapis\.com|events\.pagerduty\.com/integration)/`,
]

const otherForms = [
  byForm(new RegExp(String.raw`://(?:${webhookPrefixes.join('|')})([^\s"'\\,]+)`, 'dg')),
  // A login without a scheme, as in the address of a proxy or of MySQL.
  byForm(/(?<![^\s="'])[\w.%-]+:([^\s/"]\S*)@(?!sha256:)[\w([]/dg),
  byForm(/\b(?:Bearer|Basic) +([\w.~+/=-]{8,})/dg),
  byForm(/-----BEGIN [A-Z ]*PRIVATE KEY-----([\s\S]*?)(?:-----END|$)/dg),
  // The short form of k3s's --token.
  byForm(
    /(?<![^\s"'])-t(?:(?<=\b(?:server|agent)\b[\s\S]{0,2000})|(?=[ =][^\s-]\S{7}))["']?[\s\\=]+("[^"\n]*"|'[^'\n]*'|[^\s\\]\S*)/dg,
  ),
]

/** The values of Kubernetes Secrets. */
const secretObjects: Finder = (text) =>
  /kind"?: *["']?Secret\b/.test(text)
    ? [...text.matchAll(/(?<![\w-])(?:data|stringData)"?: */g)].map((match) => {
        const start = match.index + match[0].length
        return {
          start,
          end: start + blockAt(text, start, lineBefore(text, match.index).length).length,
          name: 'secrets',
        }
      })
    : []

/** The secrets in a quoted document, such as the values of a chart in JSON. */
const quotedDocuments: Finder = (text) =>
  [...text.matchAll(/"([^"\\\n]*(?:\\.[^"\\\n]*)+)"|"[^"\n]*"/g)].flatMap(({ 1: quoted, index }) => {
    if (quoted === undefined) return []
    const characters = [...quoted.matchAll(/\\?./gs)]
    const document = characters.map(([each]) => (each === '\\n' ? '\n' : each.at(-1))).join('')
    const offsetOf = (at: number) => index + 1 + (characters[at]?.index ?? quoted.length)
    return findSecrets(document).map(({ start, end, name }) => ({
      start: offsetOf(start),
      end: offsetOf(end),
      name,
    }))
  })

const finders = [quotedDocuments, keys, pairs, assignments, flags, secretObjects, urlLogins, ...otherForms]

/** Finds the secrets in YAML, JSON, TOML, units, command lines and URLs, in their comments too. They may overlap. */
export const findSecrets = (text: string): Found[] =>
  /[:=\s]/.test(text) ? finders.flatMap((finder) => finder(text)).filter(({ start, end }) => end > start) : []

function mask(text: string, found: Found[]): string {
  let [shown, done] = ['', 0]
  for (const { start, end } of found.sort((a, b) => a.start - b.start)) {
    if (start >= done) shown += `${text.slice(done, start)}${text[start] === '\n' ? ' ' : ''}***`
    done = Math.max(done, end)
  }
  return shown + text.slice(done)
}

/** Replaces each secret in a text by `***`. */
export const maskText = (text: string): string => mask(text, findSecrets(text))

/** The variables of an environment file. Outside a file, such a text is often a label, as in `ZONE=west`. */
const variableLines = byName(/^([A-Z][A-Z\d]*)=/gm, (text, start) => ({
  value: readAt(text, start, restOfLine),
  isVariable: true,
}))

/** Like `maskText`, for the content of a file. */
export const maskFile = (text: string): string => mask(text, [...findSecrets(text), ...variableLines(text)])

/** Masks only the logins in URLs. A message may name a secret setting, followed by advice. */
export const maskLogins = (text: string): string => mask(text, urlLogins(text))

export const secretOf = (text: string, { start, end }: Found): string => unquoted(text.slice(start, end))
