import { fileURLToPath } from 'node:url'
import { type BuiltProgram, optimizeIfLong, readProgram, restoreOptimization } from './built-program.js'

/** The hash of program.cjs, injected by bundle.ts. */
declare const programDigest: string

const path = fileURLToPath(new URL('./program.cjs', import.meta.url))
let loaded: BuiltProgram | undefined
const getProgram = (): BuiltProgram => {
  loaded ??= readProgram(path, programDigest)
  return loaded
}

/** Replaces runner/cli/main.ts in the build. */
export const main: BuiltProgram['program']['main'] = async (argv) => {
  const { program, saveCodeCache } = getProgram()
  optimizeIfLong()
  const exitCode = await program.main(argv)
  saveCodeCache()
  return exitCode
}

/** Loads the public API. Restores V8's default optimization settings, so that the importing program is not affected. */
export const api: BuiltProgram['program']['api'] = () => {
  const { program } = getProgram()
  restoreOptimization()
  return program.api()
}
