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

export const languageHint = `to choose the language, add the line '# tsplay: jinja' or '# tsplay: javascript' to this file`

const mayBeAnsibleCache = new WeakMap<SourceFile, boolean>()

/** Whether a file may have been written for Ansible: it uses Jinja, or nothing in it indicates JavaScript. */
export function mayBeAnsible(file: SourceFile): boolean {
  if (isJinja(file)) return true
  const isPossible =
    mayBeAnsibleCache.get(file) ?? (markedLanguage(file) ?? languageIn(file.text)) !== 'javascript'
  mayBeAnsibleCache.set(file, isPossible)
  return isPossible
}
