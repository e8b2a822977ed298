import { resolve } from 'node:path'
import type { Plugin } from 'vitest/config'

const runner = `${resolve(import.meta.dirname, '../../runner')}/`
const namedImport = /^import \{([^}]+)\} from ("\.[^"]+");$/gm

/** The modules whose exports tests replace with `vi.spyOn`. */
const spied = /\/(?:disk|digest|shipped-code)\.js"$/

/** Rewrites the named imports of relative paths as constants. The line numbers stay. */
const bindImports = (code: string): string =>
  code.replace(namedImport, (statement, names: string, path: string, at: number) =>
    spied.test(path)
      ? statement
      : `import * as module${at} from ${path}; const {${names.replaceAll(' as ', ': ')}} = module${at};`,
  )

/**
 * Vitest calls a getter for each use of an imported name, which slows the runner down. Constants have the same values, because
 * runner/ has no import cycle and exports no variable: see test/unit/architecture.test.ts.
 */
export const constantImports: Plugin = {
  name: 'constant-imports',
  transform: (code, path) => (path.startsWith(runner) ? { code: bindImports(code), map: null } : undefined),
}
