import { readFileSync, writeFileSync } from 'node:fs'
import { cpus, release, totalmem } from 'node:os'
import { resolve } from 'node:path'

const root = resolve(import.meta.dirname, '../..')

/** Replaces the text between two named markers. @throws Error if the markers are missing */
export function replaceBetween(text: string, name: string, body: string): string {
  const [start, end] = [`<!-- ${name} -->`, `<!-- /${name} -->`]
  const [from, to] = [text.indexOf(start), text.indexOf(end)]
  if (from < 0 || to < from) throw new Error(`there is no place '${name}' to write to`)
  return `${text.slice(0, from + start.length)}${body}${text.slice(to)}`
}

/** Writes the section of a benchmark, with a description of the machine. */
export function writeSection(name: string, body: string): void {
  write('docs/contributing/benchmarks.md', name, `\nMeasured on ${machine()}.\n\n${body.trim()}\n`)
}

/** Writes a measured value between its markers in the README. */
export function writeFigure(name: string, figure: string): void {
  write('README.md', name, figure)
}

function write(page: string, name: string, body: string): void {
  const path = resolve(root, page)
  writeFileSync(path, replaceBetween(readFileSync(path, 'utf8'), name, body))
}

/** Renders a Markdown table. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n')
}

/** Prints the figures of the working tree beside those of another build. */
export function printComparison(
  baseline: string,
  figures: readonly (readonly [what: string, now: number, before: number])[],
): void {
  const rows = figures.map(([what, now, before]) => [
    what,
    ...[now, before, now / before].map((value) => value.toFixed(2)),
  ])
  console.log(`\n${table(['', 'now', baseline, 'ratio'], rows)}`)
}

function machine(): string {
  const [cpu] = cpus()
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB`
  return `${cpus().length} × ${cpu?.model.trim() ?? 'unknown CPU'}, ${memory}, Linux ${release()}, Node.js ${process.version}`
}
