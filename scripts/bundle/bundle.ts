import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type BuildOptions, build, type Plugin } from 'esbuild'
import { loadersSource } from '../../runner/library/compile.js'
import { findShippedCode } from '../../runner/library/shipped-code.js'
import { builtIncludes, summarizeIncludes } from './built-includes.js'
import { builtYaml } from './built-yaml.js'

/**
 * Bundles the program into a single file, program.cjs, and generates its V8 code cache (see built-program.ts). Otherwise, reading
 * and compiling hundreds of files would dominate the startup time. Native code stays external: esbuild, which is loaded only for
 * custom modules, and the optional parts of ssh2 that not every machine can build. So does the large X.509 library.
 */

/** Drops all zod locales except English. They are 360 KB that every start would have to parse. */
const englishOnly: Plugin = {
  name: 'english-only',
  setup({ onLoad }) {
    onLoad({ filter: /\/zod\/v4\/locales\/index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js'",
    }))
  },
}

/** ssh2 requires its native addon by a relative path. Rewrites it to a package path that works from the bundle. */
const ssh2NativeAddon: Plugin = {
  name: 'built-by-ssh2',
  setup({ onResolve }) {
    onResolve({ filter: /\/sshcrypto\.node$/ }, ({ path }) => ({
      path: join('ssh2/lib/protocol', path),
      external: true,
    }))
  },
}

/** Drops ssh2's unused HTTP agents, which would load Node's HTTP modules on every start. */
const withoutHttp: Plugin = {
  name: 'without-http',
  setup({ onLoad }) {
    onLoad({ filter: /\/ssh2\/lib\/http-agents\.js$/ }, () => ({ contents: 'module.exports = {}' }))
  },
}

/** Embeds summaries of the shipped includes, so that they can be loaded lazily. */
const withIncludes: Plugin = {
  name: 'with-includes',
  setup({ onLoad }) {
    onLoad({ filter: /\/runner\/playbook\/read\/deferred\/shipped-includes\.ts$/ }, () => ({
      contents: builtIncludes(summaries),
    }))
  },
}

/** Stores the parsed YAML of the shipped roles and playbooks. */
const withYaml: Plugin = {
  name: 'with-yaml',
  setup({ onLoad }) {
    onLoad({ filter: /\/runner\/syntax\/shipped-yaml\.ts$/ }, () => ({ contents: builtYaml(root, out) }))
  },
}

/** Embeds the compiled code of the shipped roles. It is used as long as the hash of their source is unchanged. */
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

/** Makes the CLI entry point load the bundled program instead of the source. */
const builtProgram: Plugin = {
  name: 'built-program',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/cli\/main\.js$/ }, () => ({ path: join(here, 'built-main.ts') }))
  },
}

const here = import.meta.dirname
const root = resolve(here, '../..')
const out = resolve(root, process.argv[2] ?? 'dist/runner')
const summaries = summarizeIncludes(root)
const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node26',
  logLevel: 'warning',
} satisfies BuildOptions

/** Shims `import.meta.url`, which CommonJS lacks. */
const cjsShims = {
  define: { 'import.meta.url': 'ownUrl' },
  banner: { js: "const ownUrl = require('node:url').pathToFileURL(__filename).href;" },
} satisfies BuildOptions

await build({
  ...common,
  ...cjsShims,
  entryPoints: ['scripts/bundle/entry.ts'],
  outfile: join(out, 'program.cjs'),
  format: 'cjs',
  // Reduces the size by a quarter. Names are kept and lines are short, so that stack traces stay useful.
  minifyWhitespace: true,
  lineLimit: 160,
  external: ['esbuild', 'cpu-features', '@peculiar/x509', 'reflect-metadata'],
  plugins: [englishOnly, ssh2NativeAddon, withoutHttp, withIncludes, withYaml, withRoleCode],
  // A script with a code cache can use require, but not import().
  supported: { 'dynamic-import': false },
})
const digest = wrapBundle(join(out, 'program.cjs'))
// For the tests that run playbooks from source. The package does not have this file.
writeFileSync(join(out, 'summaries.json'), JSON.stringify(summaries))
const withDigest = { programDigest: JSON.stringify(digest) }
// The entry point is CommonJS too, because starting Node's ES module loader takes longer than loading this file.
await build({
  ...common,
  ...cjsShims,
  define: { ...cjsShims.define, ...withDigest },
  entryPoints: ['runner/cli.ts'],
  outfile: join(out, 'cli.cjs'),
  format: 'cjs',
  supported: { 'dynamic-import': false },
  plugins: [builtProgram],
})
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
  plugins: [ssh2NativeAddon, withoutHttp],
})
const warmUp = spawnSync(
  process.execPath,
  ['--import', 'tsx', join(here, 'keep-code.ts'), join(out, 'program.cjs')],
  { cwd: root, encoding: 'utf8' },
)
if (warmUp.status !== 0) throw new Error(`the program does not run: ${warmUp.stdout}${warmUp.stderr}`)
const index = `import { api } from './main.js'\nexport const { ${warmUp.stdout} } = await api()\n`
writeFileSync(join(out, 'index.js'), index)

/**
 * Wraps the bundle in the function that readProgram calls, and returns its hash. Also escapes all non-ASCII characters, which
 * esbuild does in strings but not in regular expressions and comments.
 */
function wrapBundle(path: string): string {
  const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  const text = readFileSync(path, 'utf8').replace(/[^\0-\x7f]/g, escaped)
  const program = `(function (exports, require, module, __filename, __dirname) {${text}\n})`
  writeFileSync(path, program)
  return createHash('sha256').update(program).digest('hex').slice(0, 32)
}
