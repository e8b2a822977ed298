import type { WrittenScalar } from 'tsplay/kit'

/*
 * The YAML that Helm refuses, or reads in another way than our parser. A test with generated files and the real Helm finds it.
 */

export const disputedParts: readonly (readonly [part: RegExp, problem: string])[] = [
  [/\r/, "this line ends with CR alone: convert the file with tr '\\r' '\\n'"],
  [
    /[^\P{Cc}\t\n]|[\u2028\u2029\ufeff\ufffe\uffff]/u,
    'this is a control character: write it as an escape in double quotes',
  ],
  [/^---(?!([ \t]+(#.*)?)?$)/m, 'Helm allows only a comment after ---: start a new line'],
  [
    /^\.\.\.(?=\s)(?!(\s|#.*\n)*(^---|(?![\s\S])))/m,
    'Helm ignores the text after ...: write --- in its place',
  ],
  [/^%/m, 'Helm does not read directives: remove this line'],
]

function blockProblem(written: string, value: string): string | undefined {
  if (/^[|>][-+]?([ \t].*)?\n[ \n]*\t/.test(written))
    return 'Helm refuses a block that begins with a tab: write it in double quotes'
  return /^[|>][-+]?\d/.test(written) && value.trim() === ''
    ? 'Helm may read this blank block differently: write it in double quotes'
    : undefined
}

function quotedProblem(written: string): string | undefined {
  const escapes = written.replaceAll('\\\\', '')
  if (/\\\n[ \t]*\n/.test(escapes)) return 'an empty line follows a backslash: write \\n in its place'
  return /\\(\/|u[dD][89a-fA-F])/.test(escapes)
    ? 'Helm does not know one of these escapes: write the character itself'
    : undefined
}

/** Returns why a scalar of a text is refused. */
export function scalarProblem(
  text: string,
  { value, start, end, isKey, isInBrackets }: WrittenScalar,
): string | undefined {
  const written = text.slice(start, end)
  const before = text.slice(Math.max(0, start - 80), start)
  const after = text.slice(end, end + 80)
  if (/(^|\n)[ -]*- *\t[ \t]*$/.test(before)) return 'Helm refuses a tab after a dash: write a space'
  if (/^[|>]/.test(written)) return blockProblem(written, value)
  if (isKey && !/\? +$/.test(before) && (written.includes('\n') || /^[ \t]*(#.*)?\n\s*:/.test(after)))
    return 'Helm needs a key on one line, with its colon'
  if (isKey && isInBrackets && /[,[{]\s*[!&][^\s,]*[ \t]*(#.*)?\n\s*$/.test(before))
    return 'Helm needs a key on one line, with its tag or anchor'
  if (/^["']/.test(written)) return written.startsWith('"') ? quotedProblem(written) : undefined
  if (/\n\t/.test(written + /^\s*/.exec(after)![0]) && !/^\s*\{/.test(text))
    return 'a tab cannot indent the next line: write spaces'
  const hasSign = /^:|\?/.test(written) || /^\s*:[[\]{},]/.test(after)
  return isInBrackets && hasSign
    ? 'Helm reads ? and : differently inside brackets: quote this value'
    : undefined
}
