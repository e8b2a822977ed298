import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { type Names, undeclaredRead } from './names.js'
import { interfaceOf, type Problem, placeOf, roleOf, root } from './sources.js'

const config = {
  extends: `${root}/tsconfig.json`,
  compilerOptions: {
    // An expression cannot assert that a value is set, and the condition that ensures it is often in another file.
    strictNullChecks: false,
    exactOptionalPropertyTypes: false,
    noUncheckedIndexedAccess: false,
    noImplicitAny: false,
    noUnusedLocals: false,
    noUnusedParameters: false,
    tsBuildInfoFile: 'tsc.json',
  },
  include: ['program.mts'],
}

/** Compiles a generated program in `node_modules/.cache/NAME`, and returns its errors at their places in the source. */
export function compile(program: string, name: string): Problem[] {
  const cwd = `${root}/node_modules/.cache/${name}`
  mkdirSync(cwd, { recursive: true })
  writeFileSync(`${cwd}/tsconfig.json`, JSON.stringify(config))
  writeFileSync(`${cwd}/program.mts`, program)
  const tsc = spawnSync(`${root}/node_modules/.bin/tsc`, ['--pretty', 'false', '--checkers', '1'], {
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  const errors = tsc.stdout?.split(/\n(?! )/).filter(Boolean) ?? []
  const hasOnlyTypeErrors =
    errors.length > 0 && errors.every((error) => /^program|\.ts\(\d+,\d+\): error TS(?!1\d{3}:)/.test(error))
  if (tsc.status !== 0 && !hasOnlyTypeErrors)
    throw new Error(`tsc failed: ${tsc.error ?? tsc.stdout + tsc.stderr}`)

  let place: string | undefined
  const places = program.split('\n').map((line, index) => {
    if (line.startsWith('//@ ')) place = line.slice(4)
    return place ?? `${cwd}/program.mts:${index + 1}`
  })
  // Imported files are written for stricter options, with which `npm run typecheck` checks them.
  return errors.flatMap((error) => {
    const [, line, message] = /^program\.mts\((\d+),\d+\): error TS\d+: (.*)/s.exec(error) ?? []
    return message ? { at: places[Number(line) - 1]!, message } : []
  })
}

const unknownName = [
  /^Cannot find name '(\w+)'/,
  /^No value exists in scope for the shorthand property '(\w+)'/,
  /Property '(\w+)' (?:does not exist on|is missing in) type '\$Visible'/,
  /Type '"(\w+)"' (?:does not satisfy the constraint|is not assignable to type) 'keyof \$Visible'/,
]

const nameLists: readonly (readonly [type: RegExp, file: string])[] = [
  [/'PhaseName\b/, 'roles/lib/state/phase-names.ts'],
  [/\b(GroupName|NamedGroups)\b/, 'roles/kube_common/interface.ts'],
]

/** Says what to declare, if that is what the compiler's message is about. */
export function explained({ at, message }: Problem, names: Names): Problem {
  const circular = /^'(\w+)' is referenced directly or indirectly/.exec(message)?.[1]
  const definition = names.set.get(circular ?? '')?.[0]
  if (definition)
    return {
      at: placeOf(definition.span),
      message: `the type of '${circular}' depends on itself. Declare it in ${interfaceOf(roleOf(at))}`,
    }
  const name = unknownName.map((pattern) => pattern.exec(message)?.[1]).find(Boolean)
  if (name) return { at, message: undeclaredRead(name, roleOf(at), names) }
  const list = nameLists.find(([type]) => type.test(message))?.[1]
  if (list) return { at, message: `${message} If the name is new, add it in ${list}` }
  const isBuiltIn = /does not exist on type '(BuiltInResult|Required<Status>|FileStatus)/.test(message)
  return {
    at,
    message: isBuiltIn
      ? `${message} If the module returns it, add it in scripts/roles/environment.ts`
      : message,
  }
}
