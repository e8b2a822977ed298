import type { Diagnostic } from '../../runner/errors.js'
import {
  type Compiled,
  compileExpression,
  compileJinja,
  compileJinjaExpression,
  compileNode,
  compileTemplate,
  type Scope,
} from '../../runner/expression/index.js'
import type { SourceFile } from '../../runner/source.js'
import type { ScalarNode } from '../../runner/syntax/node.js'
import { conditions, file, type Pair, texts, variables } from './language-texts.js'
import { median } from './lib/statistics.js'
import { table } from './page.js'

type Language = keyof Pair

const rounds = 7
/** The approximate duration of one round. */
const roundMs = 200

const scope: Scope = {
  lookup: (name) =>
    Object.hasOwn(variables, name) ? { value: variables[name as keyof typeof variables] } : undefined,
  names: () => Object.keys(variables),
}

/** The benchmark cases. Each function compiles its expressions in the given language. */
export const benchCases: Readonly<Record<string, (language: Language) => readonly Compiled[]>> = {
  conditions: (language) => conditions.map((pair) => compilePair(pair, language, condition)),
  'texts of arguments': (language) => texts.map((pair) => compilePair(pair, language, argument)),
  'template of 20 sites': (language) => [compilePair(file, language, template)],
}

type Compile = (
  text: string,
  language: Language,
  report: (problem: Diagnostic) => void,
) => Compiled | undefined

const sourceOf = (text: string, path: string): SourceFile => ({ path, text })
const spanOf = (text: string) => ({ file: sourceOf(text, 'text'), start: 0, end: text.length })

const condition: Compile = (text, language, report) =>
  language === 'jinja'
    ? compileJinjaExpression(text, spanOf(text), report, { isCondition: true })
    : compileExpression(text, spanOf(text), report)

const argument: Compile = (text, language, report) => {
  const span = spanOf(text)
  const node: ScalarNode = { kind: 'scalar', value: text, style: 'quoted', raw: text, span }
  return language === 'jinja' ? compileJinja(text, span, report) : compileNode(node, report)
}

const template: Compile = (text, language, report) =>
  compileTemplate(sourceOf(text, language === 'jinja' ? 'site.j2' : 'site.ejs'), report)

function compilePair(pair: Pair, language: Language, compile: Compile): Compiled {
  const problems: string[] = []
  const found = compile(pair[language], language, ({ message }) => problems.push(message))
  if (!found) throw new Error(`${pair[language]}: ${problems.join('; ')}`)
  return found
}

export const evaluate = (each: Compiled): unknown => each.evaluate(scope)

/** Measures evaluations per second in both languages, and returns a Markdown table. */
export function measureEvaluations(): string {
  const rows = Object.entries(benchCases).map(([name, compile]) => {
    const [jinja, javascript] = [compile('jinja'), compile('javascript')]
    // Alternate between the languages, so that temporary load affects both equally.
    const samples = Array.from({ length: rounds }, () => [rateOf(jinja), rateOf(javascript)] as const)
    const rates = [median(samples.map(([rate]) => rate)), median(samples.map(([, rate]) => rate))]
    return [name, ...rates.map((rate) => Math.round(rate).toLocaleString('en'))]
  })
  return `${table(['evaluations a second', 'Jinja', 'JavaScript and EJS'], rows)}\n\nMedians of ${rounds}, on one core.`
}

function rateOf(all: readonly Compiled[]): number {
  const started = performance.now()
  let count = 0
  while (performance.now() - started < roundMs)
    for (let i = 0; i < 50; i++) {
      for (const each of all) evaluate(each)
      count += all.length
    }
  return (count / (performance.now() - started)) * 1000
}
