import type { SourceFile } from '../source.js'

/** The files whose expressions and templates use Jinja. All other files use JavaScript and EJS. */
const jinjaFiles = new WeakSet<SourceFile>()

export function markJinja(file: SourceFile): void {
  jinjaFiles.add(file)
}

/** Whether a file uses Jinja. A file inherits the language of its role or playbook. */
export const isJinja = (file: SourceFile): boolean => jinjaFiles.has(file)

/** Detects the language of a text from its template tags. */
export function languageIn(text: string): 'javascript' | 'jinja' | undefined {
  if (text.includes('<%')) return 'javascript'
  return /\{\{|\{%/.test(text) ? 'jinja' : undefined
}

/** Returns the language declared by a line such as `# tsplay: jinja`. */
export const markedLanguage = ({ text }: SourceFile): 'javascript' | 'jinja' | undefined =>
  /^# tsplay: (javascript|jinja)\s*$/m.exec(text)?.[1] as 'javascript' | 'jinja' | undefined

/**
 * Evidence for a language, strongest first. `code` is invalid in the other language, `text` is a tag that Jinja would
 * treat as literal text, and `style` is valid in both languages but typical of one.
 */
export const languageMarkers = [
  'javascript code',
  'jinja code',
  'javascript text',
  'jinja style',
  'javascript style',
] as const
export type LanguageMarker = (typeof languageMarkers)[number]

const conditionMarkers: readonly (readonly [RegExp, LanguageMarker])[] = [
  [/===|!==|&&|\|\||=>|\?\.|\?\?|![\w(]|\.includes\(/, 'javascript code'],
  [/(?<![.\w])(?:is|and|or|not|True|False|None)\b|\|\s*[a-z_]/, 'jinja code'],
  [/\.(?:startswith|endswith|lower|upper|strip|splitlines)\(/, 'jinja code'],
  [/\.length\b/, 'javascript code'],
  [/\sin\s|\bansible_\w+|\bgroup_names\b|\.find\('x'/, 'jinja style'],
  [/\bfacts[.[]|\b(?:null|undefined|typeof)\b|\?|\.(?:skipped|unreachable)\b/, 'javascript style'],
  [/(?<!\w)(?!(?:lookup|query|q|range|get|split|count|keys|values|items)\()\w+\(/, 'javascript style'],
]

/** Returns the language evidence in a bare condition, ignoring the contents of string literals. */
export function markerOfCondition(condition: string): LanguageMarker | undefined {
  const code = condition.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, (text) =>
    text.length > 2 ? "'x'" : "''",
  )
  return conditionMarkers.find(([pattern]) => pattern.test(code))?.[1]
}

const mayBeAnsibleCache = new WeakMap<SourceFile, boolean>()

/** Whether a file may have been written for Ansible: it uses Jinja, or nothing in it indicates JavaScript. */
export function mayBeAnsible(file: SourceFile): boolean {
  if (isJinja(file)) return true
  const isPossible =
    mayBeAnsibleCache.get(file) ?? (markedLanguage(file) ?? languageIn(file.text)) !== 'javascript'
  mayBeAnsibleCache.set(file, isPossible)
  return isPossible
}
