/** Measures what check-roles.ts finds, by seeding faults in memory. Takes some minutes. Arguments: [SEED] [MISSPELLINGS] */
import { createHash } from 'node:crypto'
import type { AnyNode } from 'acorn'
import type { SourceFile } from '../runner/source.js'
import { compile } from './roles/compile.js'
import { isFromUser } from './roles/declarations.js'
import { descendants, parse } from './roles/expression.js'
import { nameProblems, namesOf } from './roles/names.js'
import { type Expression, programOf } from './roles/program.js'
import { placeOf, readSources, roleOf, type Sources } from './roles/sources.js'

interface Insertion {
  readonly file: SourceFile
  readonly start: number
  readonly text: string
}

const [seed = '1', misspellingCount = '20'] = process.argv.slice(2)
const sources = readSources()

function edited(insertions: readonly Insertion[]): Sources {
  const lastFirst = insertions.toSorted((a, b) => b.start - a.start)
  return sources.map((original) =>
    lastFirst
      .filter(({ file }) => file === original)
      .reduce(
        (file, { start, text }) => ({
          path: file.path,
          text: file.text.slice(0, start) + text + file.text.slice(start),
        }),
        original,
      ),
  )
}

const passes = (files: Sources): boolean =>
  nameProblems(files).length === 0 && compile(programOf(files), 'roles-audit').length === 0

function report(title: string, found: readonly string[], total: number, allowed: number): void {
  console.log([`${title}: ${found.length} of ${total}`, ...found].join('\n  '))
  if (found.length > allowed) process.exitCode = 1
}

function auditTypes(): Expression[] {
  const expressions = new Map<string, Expression>()
  const program = programOf(sources, (code, expression) => {
    const id = JSON.stringify([placeOf(expression), expression.source])
    expressions.set(id, expression)
    return `($typed((${code}), ${[...expressions.keys()].indexOf(id)}), ${code})`
  })
  const typed = `\ndeclare function $typed<T>(value: T, index: 0 extends 1 & T ? -1 : number): void`
  const all = [...expressions.values()]
  const untyped = new Set(
    compile(program + typed, 'roles-audit').flatMap(
      ({ message }) => all[Number(/type '(\d+)' .* type '-1'/.exec(message)?.[1])] ?? [],
    ),
  )
  const lines = [...untyped].map((each) => `${placeOf(each)}: ${each.source.split('\n')[0]}`)
  report('Expressions of type any', lines, all.length, all.length / 10)
  return all
}

/** Renames each declared value where one role sets it. */
function auditRenames(): void {
  const { declared, set } = namesOf(sources)
  const renames = [...set].flatMap(([name, values]) => {
    if (declared.get(name)?.every(isFromUser) ?? true) return []
    const places = values.map(({ span }) => ({ ...span, text: 'renamed_' }))
    const roles = new Set(places.map(({ file }) => roleOf(file.path)))
    return [...roles].map((role) => ({
      title: `${name} in ${role}`,
      places: places.filter(({ file }) => roleOf(file.path) === role),
    }))
  })
  const missed = renames.filter(({ places }) => passes(edited(places))).map(({ title }) => title)
  report('Renames that pass', missed, renames.length, 0)
}

/** Returns the insertions that misspell a field, or the name of an argument in `call({ name })`. */
function misspellingsOf({ source, file, start }: Expression): Insertion[] {
  if (!file.text.startsWith(source, start)) return []
  const nodes = descendants(parse(source))
  const calls = nodes.filter((node) => node.type === 'CallExpression')
  const isMethod = (node: AnyNode) => calls.some(({ callee }) => callee === node)
  const fields = nodes.flatMap((node) =>
    node.type === 'MemberExpression' && !node.computed && !isMethod(node) ? node.property : [],
  )
  const names = calls
    .flatMap((call) =>
      call.arguments.flatMap((each) => (each.type === 'ObjectExpression' ? each.properties : [])),
    )
    .flatMap((each) => (each.type === 'Property' && each.key.type === 'Identifier' ? each.key : []))
  return [...fields, ...names].map(({ end }) => ({ file, start: start + end, text: 'x' }))
}

function auditMisspellings(expressions: readonly Expression[]): void {
  const drawn = expressions
    .flatMap(misspellingsOf)
    .map((each) => ({
      ...each,
      rank: createHash('sha256').update(`${seed}:${each.file.path}:${each.start}`).digest('hex'),
    }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, Number(misspellingCount))
  const missed = drawn.filter((each) => passes(edited([each])))
  const lines = missed.map(
    (each) => `${placeOf(each)}: …${each.file.text.slice(each.start - 30, each.start)}x`,
  )
  report('Misspellings that pass', lines, drawn.length, 0)
}

if (!passes(sources)) throw new Error('`npm run check:roles` must pass first')
auditRenames()
auditMisspellings(auditTypes())
