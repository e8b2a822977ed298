import { isFromUser } from './declarations.js'
import { namesOf } from './names.js'
import { interfaceOf, type Problem, placeOf, roleOf, type Sources } from './sources.js'

/** Returns the text in the brackets that open at `start`. */
function enclosed(text: string, start: number): string {
  const code = text.slice(start).replaceAll('=>', '  ')
  let depth = 0
  for (const { 0: bracket, index } of code.matchAll(/[<{>}]/g)) {
    depth += '<{'.includes(bracket) ? 1 : -1
    if (depth === 0) return code.slice(0, index)
  }
  return code
}

/** Returns where the types of a file's `hostvars` begin: in `HostVars<…>`, or in the local type that it names. */
const hostTypesIn = (text: string): Set<number> =>
  new Set(
    [...text.matchAll(/\bHostVars<(\w*)/g)].map(({ 1: name, index }) => {
      const local = new RegExp(`\\b(?:interface|type) ${name}\\b[^{\\n]*(?=\\{)`).exec(text)
      return name && local ? local.index + local[0].length : index + 'HostVars'.length
    }),
  )

/** Finds functions that read a value of another role through `hostvars`, and state its type themselves. */
export function readerProblems(sources: Sources): Problem[] {
  const { declared, set } = namesOf(sources)
  const problems: Problem[] = []
  for (const file of sources) {
    const reader = roleOf(file.path)
    // The shared code defines the types that the interfaces name.
    if (!file.path.endsWith('.ts') || reader === 'lib') continue
    for (const start of hostTypesIn(file.text))
      for (const { 1: name = '', index } of enclosed(file.text, start).matchAll(/\b(\w+_\w+)\??:/g)) {
        const declarations = declared.get(name) ?? []
        const setters = (set.get(name) ?? []).map(({ span }) => roleOf(span.file.path))
        const owners = declarations.length > 0 ? declarations.map(({ role }) => role) : setters
        if (owners.length === 0 || owners.includes(reader) || declarations.some(isFromUser)) continue
        if (new RegExp(`^.*\\['${name}'\\]`).test(file.text.slice(start + index))) continue
        problems.push({
          at: placeOf({ file, start: start + index }),
          message: `take the type of '${name}' from ${interfaceOf(owners[0]!)}, for example with Pick`,
        })
      }
  }
  return problems
}
