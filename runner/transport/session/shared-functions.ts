/** Matches a shell function definition whose first and last lines are not indented. */
const definition = /^(\w+)\(\) \{\n[\s\S]*?^\}\n/gm

/** The shared definitions by function name. */
const shared = new Map<string, string>()

/**
 * Registers the functions in a shell snippet as shared, and returns the snippet. A persistent shell receives each shared
 * function once instead of once per script. They stay visible to all later scripts, so their names need a prefix.
 */
export function sharedFunctions(piece: string): string {
  for (const [text, name] of piece.matchAll(definition)) {
    if ((shared.get(name!) ?? text) !== text) throw new Error(`two shared functions are named ${name}`)
    shared.set(name!, text)
  }
  return piece
}

/** Splits a script body into its shared functions and the remaining code. */
export function splitBody(body: string): { readonly functions: readonly string[]; readonly rest: string } {
  const functions: string[] = []
  const rest = body.replace(definition, (text, name: string) => {
    const known = shared.get(name)
    if (known !== text) return text
    functions.push(known)
    return ''
  })
  return { functions, rest }
}
