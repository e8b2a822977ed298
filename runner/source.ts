/** A loaded text file, kept so that diagnostics can quote it. `path` is displayed unchanged. */
export interface SourceFile {
  readonly path: string
  readonly text: string
}

/** A half-open range of UTF-16 offsets `[start, end)` in a source file. */
export interface Span {
  readonly file: SourceFile
  readonly start: number
  readonly end: number
  /** Set if the text is no secret, although it is part of a value. */
  readonly isPublic?: true
}

/** A line and column, both 1-based as in editors. */
export interface Position {
  readonly line: number
  readonly column: number
}

/** Returns the start position of a span. */
export function position(span: Span): Position {
  const starts = lineStarts(span.file)
  let low = 0
  let high = starts.length - 1
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (starts[middle]! <= span.start) low = middle
    else high = middle - 1
  }
  return { line: low + 1, column: span.start - starts[low]! + 1 }
}

const knownStarts = new WeakMap<SourceFile, readonly number[]>()

/** Returns the offset of each line. It is cached per file, because every task and message looks up its position. */
function lineStarts(file: SourceFile): readonly number[] {
  const known = knownStarts.get(file)
  if (known) return known
  const starts = [0]
  for (let at = file.text.indexOf('\n'); at >= 0; at = file.text.indexOf('\n', at + 1)) starts.push(at + 1)
  knownStarts.set(file, starts)
  return starts
}

function lineText(file: SourceFile, line: number): string {
  const starts = lineStarts(file)
  const next = starts[line]
  return file.text.slice(starts[line - 1], next === undefined ? undefined : next - 1)
}

/** Formats a position as `file:line:col`, which terminals and editors make clickable. */
export function formatPosition(span: Span): string {
  const { line, column } = position(span)
  return `${span.file.path}:${line}:${column}`
}

/** Makes a path below the current directory relative. */
export function withoutCwd(path: string): string {
  const cwdPrefix = `${process.cwd()}/`
  return path.startsWith(cwdPrefix) ? path.slice(cwdPrefix.length) : path
}

/** Formats a position as `file:line`, for a sentence. */
export const formatLine = (span: Span): string => `${withoutCwd(span.file.path)}:${position(span).line}`

const valueFiles = new WeakSet<SourceFile>()

/**
 * Marks an inventory or variable file so that code frames hide its values, since any of them may be a password.
 * @returns the file
 */
export function withholdValues<F extends SourceFile | undefined>(file: F): F {
  if (file) valueFiles.add(file)
  return file
}

/** Whether the file is an inventory or a variable file. */
export const isVariableFile = (file: SourceFile): boolean =>
  valueFiles.has(file) || /(?:^|\/)(?:defaults|vars)\//.test(file.path)

/** Removes a scalar's text and numeric value from a message, if the scalar is in a file that may contain passwords. */
export function withoutValue(message: string, span: Span | undefined): string {
  const text = span && valueFiles.has(span.file) ? span.file.text.slice(span.start, span.end) : ''
  if (text === '') return message
  const isInWord = (at: number): boolean =>
    /\w/.test(message.charAt(at - 1) + message.charAt(at + text.length))
  return message
    .replaceAll(text, (_, at: number) => (isInWord(at) ? text : '…'))
    .replace(/, as \S+$|(?<=read as) the number \S+$/, (end) => (end.startsWith(',') ? '' : ' a number'))
}

/** Code frames crop longer lines to this width, around the marked position. */
const maxWidth = 160

/** Formats the offending line with one line of context on each side, and carets under the span. */
export function codeFrame(span: Span): string {
  const { line, column } = position(span)
  if (valueFiles.has(span.file)) return keyFrame(span, line, column)
  const first = Math.max(1, line - 1)
  const last = Math.min(lineStarts(span.file).length, line + 1)
  const width = String(last).length
  const skipped = column > maxWidth ? column - maxWidth / 2 : 0
  const frame: string[] = []
  for (let n = first; n <= last; n++) {
    const text = lineText(span.file, n)
      .replace(/\r$/, '')
      .slice(skipped, skipped + maxWidth)
    frame.push(`${n === line ? '>' : ' '} ${String(n).padStart(width)} | ${text}`)
    if (n === line) frame.push(`  ${' '.repeat(width)} | ${carets(text, column - skipped, span)}`)
  }
  return frame.join('\n')
}

/** Formats only the offending line, and cuts it off before the first value. */
function keyFrame(span: Span, line: number, column: number): string {
  const text = lineText(span.file, line)
  const [shown, at] = span.isPublic
    ? aroundWord(text, column - 1, span.end - span.start)
    : [keyOf(text), column]
  const margin = ' '.repeat(String(line).length)
  return `> ${line} | ${shown}\n  ${margin} | ${carets(shown, Math.min(at, shown.length), span)}`
}

/** Reduces a line to its key and one public word. Returns it with the new column of that word. */
function aroundWord(line: string, start: number, length: number): [string, number] {
  const [before, after] = [line.slice(0, start), line.slice(start + length).trimEnd()]
  const head = /^[\s-]*(?:[\w.-]+[:=])?[\s{['"]*$/.test(before) ? before : `${keyOf(before)} `
  const tail = /^['"]?(?::(?: -?\d{1,3})?)?[\s}\]]*$/.test(after)
    ? after
    : `${after.startsWith(':') ? ':' : ''} …`
  return [`${head}${line.slice(start, start + length)}${tail}`, head.length + 1]
}

/** Reduces a line to `key: …` (YAML), or `name=…` or `[section]` (INI). Other lines may be part of a value and are hidden. */
function keyOf(line: string): string {
  if (/^\[[\w.:-]+\]\s*$/.test(line)) return line.trimEnd()
  const [start = ''] = /^\s*(?:-\s+)*/.exec(line) ?? []
  // A trailing `=` may be base64 padding, so it does not count as a separator.
  const [key = ''] = /^[^:=]+(?::(?=\s|$)|=(?!=|\s*$))/.exec(line.slice(start.length)) ?? []
  const rest = line.slice(start.length + key.length).trim()
  return `${start}${key}${key.endsWith(':') && rest !== '' ? ' ' : ''}${rest === '' ? '' : '…'}`
}

function carets(text: string, column: number, span: Span): string {
  const length = Math.max(1, Math.min(span.end - span.start, text.length - column + 1))
  return `${text.slice(0, column - 1).replace(/[^\t]/g, ' ')}${'^'.repeat(length)}`
}

/** The decryption of a run, for a module that knows which parts of a text are secret. */
export interface Decryption {
  /** Decrypts a text of ansible-vault or sops, and masks nothing. @throws Error with the name and a remedy */
  open(name: string, text: string): string
  /** Masks values in all output. Of a whole file, the names of hosts and some common words stay visible. */
  mask(revealed: { readonly values: readonly string[]; readonly isFile: boolean }): void
  /** Returns the values of the encrypted and secret variables that the run has read. */
  variables(): string[]
}
