import { fileURLToPath } from 'node:url'
import { type BuiltProgram, optimizeIfLong, readProgram, restoreOptimization } from './built-program.js'

/** The hash of program.cjs, injected by bundle.ts. */
declare const programDigest: string

const path = fileURLToPath(new URL('./program.cjs', import.meta.url))
let read: BuiltProgram | undefined
const getProgram = (): BuiltProgram => {
  read ??= readProgram(path, programDigest)
  return read
}

/** Replaces runner/cli/main.ts in the build. */
export const main: BuiltProgram['program']['main'] = async (argv) => {
  const { program, keepCode } = getProgram()
  optimizeIfLong()
  const exitCode = await program.main(argv)
  keepCode()
  return exitCode
}

/** Loads the public API. Restores V8's default optimization settings, so that the importing program is not affected. */
export const api: BuiltProgram['program']['api'] = () => {
  const { program } = getProgram()
  restoreOptimization()
  return program.api()
}
