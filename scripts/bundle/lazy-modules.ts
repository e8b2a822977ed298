/**
 * Rewrites the module registry to use a getter per module, so that a run builds only the argument schemas that it needs.
 * @param source the text of runner/modules/registry.ts or runner/modules/control/index.ts
 */
export function lazyRegistry(source: string): string {
  const importPaths = new Map<string, string>()
  const withoutImports = source.replace(
    /^import \{([^}]+)\} from '(\.[^']+)'\n/gm,
    (whole, names: string, path: string) => {
      for (const name of names.split(',')) importPaths.set(name.trim(), path)
      return whole.startsWith('import { type ') ? whole : ''
    },
  )
  const begin = withoutImports.search(/^export const \w+: Readonly<Record</m)
  const end = withoutImports.indexOf('\n}\n', begin)
  const table = withoutImports
    .slice(begin, end)
    .replace(/^ {2}(\w+)(?:: (\w+))?,$/gm, (whole, name: string, value = name) => {
      const path = importPaths.get(value)
      return path === undefined ? whole : `  get ${name}() { return require('${path}').${value} },`
    })
  return withoutImports.slice(0, begin) + table + withoutImports.slice(end)
}
