import { playbookVariables } from '../../runner/run-names.js'
import { magicNames } from '../../runner/vars/magic.js'
import { type Declaration, declarationsIn, isFromUser } from './declarations.js'
import { interfaceOf, oncePerFile, type Problem, placeOf, roleOf, type Sources } from './sources.js'
import { type Value, valuesIn } from './values.js'

/** Where each name is declared and set. */
export interface Names {
  readonly declared: ReadonlyMap<string, readonly Declaration[]>
  readonly set: ReadonlyMap<string, readonly Value[]>
}

export function byName<T extends { readonly name?: string }>(items: readonly T[]): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) if (item.name) groups.set(item.name, [...(groups.get(item.name) ?? []), item])
  return groups
}

export const namesOf = (sources: Sources): Names => ({
  declared: byName(sources.flatMap(declarationsIn)),
  set: byName(sources.flatMap(valuesIn)),
})

const setterOf = ({ span }: Value): string => roleOf(span.file.path)

/** Explains why a role cannot read a name, and what to declare. */
export function undeclaredRead(name: string, reader: string, { set }: Names): string {
  if (magicNames.has(name) || name.startsWith('ansible_'))
    return `if the engine knows '${name}', add its type in scripts/roles/globals.ts`
  const value = set.get(name)?.[0]
  if (!value)
    return `nothing sets '${name}'. Correct the name; if users set it, add it to the role's meta/argument_specs.yaml or the playbook's options`
  const kind = /\/(vars|defaults)\//.test(value.span.file.path) ? 'Variables' : 'Results'
  return (
    `'${name}' is private to ${setterOf(value)} (${placeOf(value.span)}). Declare it in ${kind} of ${interfaceOf(setterOf(value))}, ` +
    `or, if callers pass it, in Params of ${interfaceOf(reader)}`
  )
}

const isReadByEngine = (name: string): boolean =>
  name.startsWith('ansible_') || Object.values<string>(playbookVariables).includes(name)

/** Finds declarations that nothing sets, and private values that nothing reads. The compiler finds the wrong reads. */
export function nameProblems(sources: Sources): Problem[] {
  const { declared, set } = namesOf(sources)
  const problems: Problem[] = []
  for (const [name, all] of declared) {
    const [first, second] = all.filter((each) => !isFromUser(each))
    if (second) problems.push({ at: second.at, message: `'${name}' is already declared at ${first!.at}` })
    const message = first && !all.some(isFromUser) && declarationProblem(first, set.get(name) ?? [])
    if (message) problems.push({ at: first.at, message })
  }
  const files = byName(sources.map((file) => ({ name: roleOf(file.path), words: wordsIn(file) })))
  const reads = (role: string, name: string) => files.get(role)?.some(({ words }) => words.has(name))
  for (const [name, values] of set) {
    if (declared.has(name) || isReadByEngine(name)) continue
    for (const value of values) {
      const role = setterOf(value)
      const report = (message: string) => problems.push({ at: placeOf(value.span), message })
      if (value.isPartParameter) report(`declare the parameter '${name}' in Params of ${interfaceOf(role)}`)
      else if (!reads(role, name))
        report(
          `${role} sets '${name}', but does not read it. Correct or delete it, or declare it: in Results or Variables of ` +
            `${interfaceOf(role)}, or in Params of the role that gets it`,
        )
    }
  }
  return problems
}

function declarationProblem(declaration: Declaration, values: readonly Value[]): string | undefined {
  const { name, kind, role, isOptional, comment } = declaration
  if (kind === 'Inputs') return undefined
  if (kind === 'Params') {
    if (values.length === 0) return `nothing sets the parameter '${name}'. Pass it, or delete it`
    const hasDefault = values.some(({ span }) => /\/(vars|defaults)\//.test(span.file.path))
    if (!isOptional || hasDefault || comment?.includes('Default:')) return undefined
    return `the optional parameter '${name}' needs a value in defaults/, or a comment with "Default: …"`
  }
  // The steps of a distribution set the results of the dispatch.
  const owners = role === 'kube_cluster' ? [role, 'k3s_cluster', 'kubeadm_cluster'] : [role]
  if (values.some((value) => owners.includes(setterOf(value)))) return undefined
  return `${role} declares '${name}', but does not set it. Rename it here and in its readers, too`
}

/** Returns the words of a file, without comment lines and the names that it sets. */
const wordsIn = oncePerFile((file): ReadonlySet<string> => {
  const definitions = new Set(valuesIn(file).flatMap(({ name, span }) => (name ? span.start : [])))
  const words = [...file.text.matchAll(/^ *# .*|\w+/gm)].filter(({ index }) => !definitions.has(index))
  return new Set(words.map(([word]) => word))
})
