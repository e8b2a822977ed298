import { fileURLToPath } from 'node:url'
import { type BuiltProgram, optimizeAsUsual, optimizeIfLong, readProgram } from './built-program.js'

/** bundle.ts puts it here. */
declare const programDigest: string

const path = fileURLToPath(new URL('./program.cjs', import.meta.url))
let read: BuiltProgram | undefined
const built = (): BuiltProgram => {
  read ??= readProgram(path, programDigest)
  return read
}

/** Stands in for runner/cli/main.ts in what is built. */
export const main: BuiltProgram['program']['main'] = async (argv) => {
  const { program, keepCode } = built()
  optimizeIfLong()
  const exitCode = await program.main(argv)
  keepCode()
  return exitCode
}

/** A program that imports tsplay runs as it would without. */
export const api: BuiltProgram['program']['api'] = () => {
  const { program } = built()
  optimizeAsUsual()
  return program.api()
}
