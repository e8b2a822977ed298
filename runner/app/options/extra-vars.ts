import { homedir } from 'node:os'
import { type Diagnostic, InputError, type Report } from '../../errors.js'
import { type Compiled, RefusedValueError } from '../../expression/compiled.js'
import { languageIn } from '../../expression/language.js'
import { textsOf } from '../../expression/vault.js'
import { type SourceFile, withholdValues } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { MappingEntry } from '../../syntax/node.js'
import { parseYamlData } from '../../syntax/yaml.js'
import { LazyValue } from '../../vars/extra.js'
import { readVariableSource } from '../../vars/load.js'
import { compileVariable, foreignVariableProblem } from '../../vars/variables.js'
import { readKeyValues } from './key-values.js'
import type { AppOptions } from './options.js'

type Options = Pick<AppOptions, 'extraVars' | 'extraVarSources' | 'templateExtraVars' | 'warnings'>

const commandLine = '--extra-vars'

/**
 * Parses `-e` and adds the variables to the options. This runs after the other options, because it may need vault passwords.
 * As in Ansible, `key=value` produces strings, while YAML, JSON and files keep their types.
 * @throws InputError
 */
export function withExtraVars<T extends Options>(options: T, files: Files): T {
  const problems: Diagnostic[] = []
  const report: Report = (problem) => void problems.push(problem)
  const entries = (options.extraVarSources ?? []).flatMap((source) => readEntries(source, files, report))
  const vars = new Map<string, unknown>()
  for (const [name, node] of new Map(entries.map(({ key, value }) => [key, value]))) {
    const hint = foreignVariableProblem(name)
    if (hint) report({ code: 'option', message: `-e: '${name}' is not a valid variable name`, hint })
    const value = compileVariable(node, report, { jinja: options.templateExtraVars ? 'inventory' : 'data' })
    const isUnevaluated = !options.templateExtraVars && textsOf(node, 'unsafe').some(languageIn)
    const compiled = isUnevaluated ? refusedTemplate(name, value) : value
    vars.set(
      name,
      compiled.constant ? (compiled.constant.exact ?? compiled.constant.value) : new LazyValue(compiled),
    )
  }
  if (problems.some(({ severity }) => severity !== 'warning')) throw new InputError(problems)
  return {
    ...options,
    extraVars: new Map([...vars, ...options.extraVars]),
    extraVarsOfFiles: new Set(
      entries.filter(({ keySpan }) => keySpan.file.path !== commandLine).map(({ key }) => key),
    ),
    warnings: [...options.warnings, ...problems],
  }
}

/** Neither the braces nor their evaluation is safe to assume, so the use of such a value fails. */
function refusedTemplate(name: string, { constant, written }: Compiled): Compiled {
  const message = `-e: the value of '${name}' has a template, which is not evaluated`
  const hint = `add --template-extra-vars to evaluate it, or keep the text with -e '${name}: !unsafe TEXT'`
  return {
    names: new Set(),
    written: constant?.value ?? written,
    evaluate() {
      throw new RefusedValueError(message, undefined, hint)
    },
  }
}

function readEntries(source: string, files: Files, report: Report): readonly MappingEntry[] {
  if (source.startsWith('@')) {
    const path = source.slice(1).replace(/^~(?=\/)/, homedir())
    const file = withholdValues(readVariableSource(path, files))
    if (file) return readMapping(file, report)
    report({ code: 'missing-file', message: `the file of extra variables does not exist: ${path}` })
    return []
  }
  const file = withholdValues({ path: commandLine, text: source })
  files.adopt?.(file)
  return /^\s*[{[]|^[\w.-]+:\s/.test(source) ? readMapping(file, report) : readPairs(file, report)
}

function readPairs(file: SourceFile, report: Report): MappingEntry[] {
  const pairs = readKeyValues(file.text)
  if (!pairs)
    report({
      code: 'option',
      message: '--extra-vars must be key=value, YAML, JSON or @file',
      hint: /^[./]/.test(file.text) ? `to read a file, put @ before its name: -e @${file.text}` : undefined,
    })
  const span = { file, start: 0, end: file.text.length }
  return (pairs ?? []).map(([key, value]) => ({
    key,
    keySpan: span,
    value: { kind: 'scalar', value, style: 'quoted', raw: value, span },
  }))
}

function readMapping(file: SourceFile, report: Report): readonly MappingEntry[] {
  const node = parseYamlData(file, report)
  if (node?.kind === 'mapping') return node.entries
  if (node)
    report({ code: 'option', message: '--extra-vars must be a mapping of names to values', span: node.span })
  return []
}
