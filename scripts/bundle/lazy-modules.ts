/**
 * The registry of modules with a getter for each: a run builds the arguments' schemas of the modules that it uses, not of all.
 * @param source the text of runner/modules/registry.ts, or of control/index.ts beside it
 */
export function lazyRegistry(source: string): string {
  const places = new Map<string, string>()
  const withoutImports = source.replace(
    /^import \{([^}]+)\} from '(\.[^']+)'\n/gm,
    (whole, names: string, path: string) => {
      for (const name of names.split(',')) places.set(name.trim(), path)
      return whole.startsWith('import { type ') ? whole : ''
    },
  )
  const begin = withoutImports.search(/^export const \w+: Readonly<Record</m)
  const end = withoutImports.indexOf('\n}\n', begin)
  const table = withoutImports
    .slice(begin, end)
    .replace(/^ {2}(\w+)(?:: (\w+))?,$/gm, (whole, name: string, value = name) => {
      const path = places.get(value)
      return path === undefined ? whole : `  get ${name}() { return require('${path}').${value} },`
    })
  return withoutImports.slice(0, begin) + table + withoutImports.slice(end)
}

const rarelyNeeded =
  /^(?:import|const) \{([^}]+)\} (?:from |= require\()'(acorn|(?:node:)?child_process|node:readline|node:stream\/consumers|dns)'(?:\);?)?$/gm

/** Functions of packages that many runs do without: each loads its package when it is first called. */
export function lazyImports(source: string): string {
  return source.replace(rarelyNeeded, (_, names: string, from: string) =>
    names
      .split(',')
      .map((name) => name.trim())
      .map((name) => {
        if (name.startsWith('type ')) return `import type { ${name.slice('type '.length)} } from '${from}'`
        const [original, own = original] = name.split(/: | as /)
        return `const ${own} = (...args) => require('${from}').${original}(...args)`
      })
      .join('\n'),
  )
}

const smallAssert = `const assert = (value, ...rest) => { if (!value) require('assert')(value, ...rest) };
assert.ok = assert;
assert.equal = (a, b, ...rest) => { if (a !== b) require('assert').equal(a, b, ...rest) };`

/** Assertions of a package load Node's module only if they fail. */
export function lazyAssert(source: string): string {
  const [other] = /\bassert\.(?!ok\(|equal\()\w+/.exec(source) ?? []
  if (other) throw new Error(`a package uses ${other}: see lazyAssert`)
  return source.replace(/^(?:const|var) assert = require\('assert'\);$/m, smallAssert)
}

/** ssh2 opens zlib when it is loaded: here its first compressed connection does. */
export function lazyZlib(source: string): string {
  const head =
    /const \{\s+createInflate,\s+constants: \{([^}]+)\}\s+\} = require\('zlib'\);\nconst ZlibHandle = [^;]+;/
  const names = head.exec(source)?.[1]
  if (names === undefined) throw new Error("ssh2's zlib.js is not as it was: see lazyZlib")
  const load = `let ${names.replace(/,\s*$/, '')};
let ZlibHandle;
function loadZlib() {
  const zlib = require('zlib');
  ({ ${names} } = zlib.constants);
  ZlibHandle ??= zlib.createInflate()._handle.constructor;
}`
  return source.replace(head, load).replace(/new Zlib\(\w+\)/g, '(loadZlib(), $&)')
}

/** ssh2 signs and verifies a text at each start, to see whether OpenSSL knows Ed25519: only that in FIPS mode may not. */
export const knownEd25519 = (source: string): string =>
  source.replace(
    'const eddsaSupported = (() => {',
    'const eddsaSupported = crypto.getFips() === 0 || (() => {',
  )
