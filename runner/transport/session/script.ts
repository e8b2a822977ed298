import type { Secret } from '../../secrets/secret.js'
import { quoteLatin1 } from '../quote.js'
import type { Script } from '../transport.js'

const nameRule = /^[A-Za-z_][A-Za-z0-9_]*$/
/** Cache of validated variable names. It stays small because scripts are constants. */
const checkedNames = new Set<string>()

/** Renders the lines that precede a script's body, as latin1: the `cd`, the exported environment and the variables. */
export function assignments(script: Script): string {
  let text = script.directory === undefined ? '' : `cd -P -- ${quoteLatin1(script.directory)} 2>/dev/null\n`
  for (const [name, value] of Object.entries(script.environment ?? {}))
    text += `export ${assignment(name, value)}`
  for (const [name, value] of Object.entries(script.vars ?? {})) text += assignment(name, value)
  return text
}

/** Renders a script as a standalone program, for `sh -s`, linting and tests. */
export function renderScript(script: Script): Buffer {
  return Buffer.concat([Buffer.from(assignments(script), 'latin1'), Buffer.from(`${script.body}\n`)])
}

function assignment(name: string, value: string | Buffer | Secret): string {
  if (!checkedNames.has(name)) {
    if (!nameRule.test(name)) throw new Error(`not a shell variable's name: ${name}`)
    checkedNames.add(name)
  }
  return `${name}=${quoteLatin1(value)}\n`
}
