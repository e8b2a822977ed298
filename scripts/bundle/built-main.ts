import { fileURLToPath } from 'node:url'
import { type BuiltProgram, readProgram } from './built-program.js'
import { tuneV8 } from './v8-flags.js'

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
  const restoreFlags = tuneV8()
  const exitCode = await program.main(argv)
  restoreFlags()
  saveCodeCache()
  return exitCode
}

/** Loads the public API. */
export const api: BuiltProgram['program']['api'] = () => getProgram().program.api()
