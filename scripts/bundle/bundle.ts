import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import { loadersSource } from '../../runner/library/compile.js'
import { findShippedCode } from '../../runner/library/shipped-code.js'
import { builtIncludes } from './built-includes.js'
import { lazyRegistry } from './lazy-modules.js'

/**
 * Bundles the program into one file, program.cjs, with the code that V8 makes of it beside it (see built-program.ts): reading
 * some hundred files and compiling them would be most of a start. What is native stays outside: esbuild, which is loaded only
 * where a module of one's own is read, and the parts of ssh2 that not every machine can build.
 */

/** zod brings its messages in every language, 360 KB that each start would parse: English is what is shown. */
const englishOnly: Plugin = {
  name: 'english-only',
  setup({ onLoad }) {
    onLoad({ filter: /\/zod\/v4\/locales\/index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js'",
    }))
  },
}

/** ssh2 asks for what it built of itself by a path beside its own file. */
const builtBySsh2: Plugin = {
  name: 'built-by-ssh2',
  setup({ onResolve }) {
    onResolve({ filter: /\/sshcrypto\.node$/ }, ({ path }) => ({
      path: join('ssh2/lib/protocol', path),
      external: true,
    }))
  },
}

/** ssh2 can send HTTP through a connection. Nothing here does: Node.js's own HTTP would be loaded for it at each start. */
const withoutHttp: Plugin = {
  name: 'without-http',
  setup({ onLoad }) {
    onLoad({ filter: /\/ssh2\/lib\/http-agents\.js$/ }, () => ({ contents: 'module.exports = {}' }))
  },
}

/** Includes of what ships are known before they are read. */
const withIncludes: Plugin = {
  name: 'with-includes',
  setup({ onLoad }) {
    onLoad({ filter: /\/runner\/plan\/read\/deferred\/shipped-includes\.ts$/ }, () => ({
      contents: builtIncludes(root),
    }))
  },
}

/** The code of the shipped roles. It is used while the hash of their source is unchanged. */
const withRoleCode: Plugin = {
  name: 'with-role-code',
  setup({ onLoad }) {
    onLoad({ filter: /\/runner\/library\/precompiled\.ts$/ }, () => {
      const { found, digest } = findShippedCode(join(root, 'roles'))
      return {
        contents: `export const precompiled = { digest: '${digest}', loaders: ${loadersSource(found)} }`,
      }
    })
  },
}

/** Modules are built when they are first used. */
const withLazyModules: Plugin = {
  name: 'with-lazy-modules',
  setup({ onLoad }) {
    onLoad({ filter: /\/runner\/modules\/(registry|control\/index)\.ts$/ }, ({ path }) => ({
      contents: lazyRegistry(readFileSync(path, 'utf8')),
      loader: 'ts',
      resolveDir: dirname(path),
    }))
  },
}

/** The command takes the program as it was built. */
const builtProgram: Plugin = {
  name: 'built-program',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/cli\/main\.js$/ }, () => ({ path: join(import.meta.dirname, 'built-main.ts') }))
  },
}

const root = resolve(import.meta.dirname, '../..')
const out = resolve(root, process.argv[2] ?? 'dist/runner')
const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node20',
  logLevel: 'warning',
} satisfies BuildOptions

/** CommonJS has no import.meta.url, and `performance` would load Node's tools for profilers. */
const ownNames = {
  define: { 'import.meta.url': 'ownUrl', 'performance.now': 'ownTime' },
  banner: {
    js: `const ownUrl = require('node:url').pathToFileURL(__filename).href;
const ownTime = () => { const [seconds, rest] = process.hrtime(); return seconds * 1000 + rest / 1e6 };`,
  },
} satisfies BuildOptions

await build({
  ...common,
  ...ownNames,
  entryPoints: ['scripts/bundle/entry.ts'],
  outfile: join(out, 'program.cjs'),
  format: 'cjs',
  // A quarter less to read; lines are kept short, and names, so that an error still tells its place.
  minifyWhitespace: true,
  lineLimit: 160,
  external: ['esbuild', 'cpu-features'],
  plugins: [englishOnly, builtBySsh2, withoutHttp, withIncludes, withRoleCode, withLazyModules],
  // A script with a code cache can require, but not import.
  supported: { 'dynamic-import': false },
})
const digest = finish(join(out, 'program.cjs'))
const withDigest = { programDigest: JSON.stringify(digest) }
// The command is CommonJS, too: to start its loader of other modules takes Node.js longer than to read this one.
await build({
  ...common,
  ...ownNames,
  define: { ...ownNames.define, ...withDigest },
  entryPoints: ['runner/cli.ts'],
  outfile: join(out, 'cli.cjs'),
  format: 'cjs',
  supported: { 'dynamic-import': false },
  plugins: [builtProgram],
})
// Its former name, for those who start it by its path.
writeFileSync(join(out, 'cli.js'), "#!/usr/bin/env node\nimport './cli.cjs'\n")
await build({
  ...common,
  entryPoints: { main: 'scripts/bundle/built-main.ts' },
  outdir: out,
  format: 'esm',
  define: withDigest,
})
await build({
  ...common,
  entryPoints: ['runner/transport/ssh/keeper/main.ts'],
  outfile: join(out, 'keeper.cjs'),
  format: 'cjs',
  external: ['cpu-features'],
  plugins: [builtBySsh2, withoutHttp],
})
const keep = spawnSync(
  process.execPath,
  ['--import', 'tsx', join(import.meta.dirname, 'keep-code.ts'), join(out, 'program.cjs')],
  { cwd: root, encoding: 'utf8' },
)
if (keep.status !== 0) throw new Error(`the program does not run: ${keep.stdout}${keep.stderr}`)
const index = `import { api } from './main.js'\nexport const { ${keep.stdout} } = await api()\n`
writeFileSync(join(out, 'index.js'), index)

/**
 * Makes it the function that readProgram calls, in ASCII: esbuild writes texts so, and leaves regular expressions and comments
 * as they are. Gives its digest.
 */
function finish(path: string): string {
  const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  const text = readFileSync(path, 'utf8').replace(/[^\0-\x7f]/g, escaped)
  const program = `(function (exports, require, module, __filename, __dirname) {${text}\n})`
  writeFileSync(path, program)
  return createHash('sha256').update(program).digest('hex').slice(0, 32)
}
