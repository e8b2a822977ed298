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

/** The Jinja files that JavaScript could run too. Earlier releases read them as JavaScript. */
const guessedFiles = new WeakSet<SourceFile>()

export function markGuessed(file: SourceFile): void {
  guessedFiles.add(file)
}

export const isGuessed = (file: SourceFile): boolean => guessedFiles.has(file)

export const javascriptHint = `For JavaScript, add the line '# tsplay: javascript' to the file; '# tsplay: jinja' ends this warning`

const mayBeAnsibleCache = new WeakMap<SourceFile, boolean>()

/** Whether a file may have been written for Ansible: it uses Jinja, or nothing in it indicates JavaScript. */
export function mayBeAnsible(file: SourceFile): boolean {
  if (isJinja(file)) return true
  const isPossible =
    mayBeAnsibleCache.get(file) ?? (markedLanguage(file) ?? languageIn(file.text)) !== 'javascript'
  mayBeAnsibleCache.set(file, isPossible)
  return isPossible
}
