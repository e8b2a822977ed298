import { mkdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { build } from 'esbuild'

/** Compiles a program in this directory to JavaScript, so that measurements exclude compilation. Returns the output path. */
export async function bundleScript(name: string): Promise<string> {
  const outfile = resolve(import.meta.dirname, `../../dist/bench/${name}.js`)
  mkdirSync(resolve(outfile, '..'), { recursive: true })
  await build({
    entryPoints: [resolve(import.meta.dirname, `${name}.ts`)],
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
  })
  return outfile
}
