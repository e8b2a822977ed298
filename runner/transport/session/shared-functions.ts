/** A function whose first and last line are not indented. */
const definition = /^(\w+)\(\) \{\n[\s\S]*?^\}\n/gm

/** Definitions by the name of their function. */
const shared = new Map<string, string>()

/**
 * Marks the functions in a piece of sh as shared, and returns the piece. A kept shell receives and defines each of them once, instead of
 * once for each script. All later scripts see them, so their names need a prefix.
 */
export function sharedFunctions(piece: string): string {
  for (const [text, name] of piece.matchAll(definition)) {
    if ((shared.get(name!) ?? text) !== text) throw new Error(`two shared functions are named ${name}`)
    shared.set(name!, text)
  }
  return piece
}

/** Takes the shared functions out of the body of a script. */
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
