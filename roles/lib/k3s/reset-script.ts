import { readdirSync, readFileSync } from 'tsplay/kit'

/** Joins the parts of a script in the order of their names, as the module `assemble` does. */
export const joinedScript = (directory: string): string =>
  readdirSync(directory)
    .filter((name) => /^\d+-.*\.sh$/.test(name))
    .sort()
    .map((name) => readFileSync(`${directory}/${name}`, 'utf8'))
    .join('')
