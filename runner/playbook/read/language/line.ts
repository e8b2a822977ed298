import { editDistance, type Report } from '../../../errors.js'
import { markedLanguage } from '../../../expression/language.js'
import { formatPosition, type SourceFile, type Span } from '../../../source.js'
import type { Node } from '../../../syntax/node.js'
import { parseYaml } from '../../../syntax/yaml.js'

/** A comment that begins with a word, and perhaps names a language. */
const comment =
  /#[# \t]{0,20}([a-z-]{5,8})[ \t]{0,20}([:=]|[ \t])[ \t]*(?:lang(?:uage)?[ \t:=]+)?['"]?(\w+)['"]?(.*)/gi

const otherNames = new Map([
  ...['js', 'ejs', 'ts', 'typescript'].map((name) => [name, 'javascript'] as const),
  ...['j2', 'ansible'].map((name) => [name, 'jinja'] as const),
])

function isInValue(node: Node | undefined, offset: number): boolean {
  if (node?.kind === 'sequence') return node.items.some((item) => isInValue(item, offset))
  if (node?.kind === 'mapping') return node.entries.some(({ value }) => isInValue(value, offset))
  return node !== undefined && node.span.start <= offset && offset < node.span.end
}

/** Returns the comments that are meant to choose a language. Prose such as `# tsplay: runs this daily` is not. */
function languageLinesIn(file: SourceFile): { language: string | undefined; span: Span }[] {
  return [...file.text.matchAll(comment)].flatMap((match) => {
    const [line, program, separator, written, rest] = match.map((part) => part.toLowerCase())
    const endsHere = /^\W*$|^\s*#/.test(rest!)
    const hasColon = /[:=]/.test(separator!)
    if (editDistance(program!, 'tsplay') > 1 || !(endsHere || hasColon)) return []
    const named = ['javascript', 'jinja'].find((name) => editDistance(written!, name) <= name.length / 4)
    const language = named ?? (endsHere ? otherNames.get(written!) : undefined)
    if (!language && !(endsHere && hasColon && program === 'tsplay')) return []
    const span = { file, start: match.index, end: match.index + line!.length }
    const isIndented = match.index > 0 && file.text[match.index - 1] !== '\n'
    return isIndented &&
      isInValue(
        parseYaml(file, () => undefined),
        match.index,
      )
      ? []
      : [{ language, span }]
  })
}

function isExact({ file, start, end }: Span): boolean {
  const text = file.text.slice(file.text.lastIndexOf('\n', start) + 1, end)
  return markedLanguage({ ...file, text }) !== undefined
}

/** Refuses a near miss of the line `# tsplay: LANGUAGE`, and lines that contradict each other in files that share a language. */
export function checkLanguageLines(sources: readonly SourceFile[], report: Report): void {
  const lines = sources.flatMap(languageLinesIn)
  const first = lines.find(({ span }) => isExact(span))
  for (const { language, span } of lines)
    if (!isExact(span)) {
      const right = (language ? [language] : ['jinja', 'javascript']).map((name) => `'# tsplay: ${name}'`)
      const hint = `write exactly ${right.join(' or ')}, alone on its line and without indentation`
      report({ code: 'template', message: 'this comment does not choose a language', span, hint })
    } else if (language !== first!.language) {
      const message = `this line contradicts ${formatPosition(first!.span)}: a playbook or role has one language`
      report({ code: 'template', message, span, hint: 'delete one of the lines' })
    }
}
