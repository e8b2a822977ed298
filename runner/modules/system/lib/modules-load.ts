/** Normalizes a kernel module name, in which `-` and `_` are interchangeable. */
const normalizeName = (module: string) => module.replaceAll('-', '_')

/** Adds or removes a module in the lines of a modules-load.d file. Returns no lines if only comments remain. */
export function withModule(lines: readonly string[], module: string, present: boolean): readonly string[] {
  const matches = (line: string) => normalizeName(line.trim()) === normalizeName(module)
  if (present) return lines.some(matches) ? lines : [...lines, module]
  return dropIfOnlyComments(
    lines,
    lines.filter((line) => !matches(line)),
  )
}

/** Replaces a module's options in the lines of a modprobe.d file, writing one option per line. */
export function withOptions(
  lines: readonly string[],
  module: string,
  params: readonly string[],
): readonly string[] {
  const wordsOf = (line: string) => line.trim().split(/\s+/)
  const matches = (line: string) => {
    const [command, name = ''] = wordsOf(line)
    return command === 'options' && normalizeName(name) === normalizeName(module)
  }
  const current = lines.filter(matches).flatMap((line) => wordsOf(line).slice(2))
  if (current.length === params.length && current.every((word, at) => word === params[at])) return lines
  const others = lines.filter((line) => !matches(line))
  return dropIfOnlyComments(lines, [...others, ...params.map((word) => `options ${module} ${word}`)])
}

const dropIfOnlyComments = (before: readonly string[], after: readonly string[]) =>
  after.length < before.length && after.every((line) => /^\s*(#|$)/.test(line)) ? [] : after
