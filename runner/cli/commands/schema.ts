import { join, resolve } from 'node:path'
import { didYouMean, usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { loadLibrary } from '../../library/load.js'
import { replaceFile } from '../../replace-file.js'
import { jsonSchema, schemaNames } from '../../schema/index.js'
import { makeDirectory } from '../../secrets/make-directory.js'
import { diskFiles } from '../../syntax/files.js'
import { parseArguments } from '../arguments.js'
import type { CommandContext } from './options.js'

const page = `Usage: tsplay schema ${schemaNames.join(' | ')}
       tsplay schema --write DIRECTORY

Print the JSON Schema of a kind of file, for editors. --write makes a file of
each. Modules in ./library are included.
`

const table = { write: { type: 'string' }, help: { type: 'boolean', short: 'h' } } as const

/** Implements `tsplay schema NAME`. @throws InputError for an unknown name */
export async function schemaCommand(
  argv: readonly string[],
  { stdout, cwd }: CommandContext,
): Promise<ExitCode> {
  const { values, positionals } = parseArguments('tsplay schema', argv, table)
  if (values.help || (positionals.length === 0 && values.write === undefined)) {
    stdout.write(page)
    return values.help ? exitCodes.ok : exitCodes.badInput
  }
  const library = loadLibrary({ cwd, files: diskFiles() })
  const [wanted, ...others] = positionals
  if (others.length > 0) throw usage(`unexpected arguments: ${others.join(' ')}`, `tsplay schema ${wanted}`)
  const name = schemaNames.find((each) => each === wanted)
  if (wanted !== undefined && !name) {
    const suggestion = didYouMean(wanted, schemaNames)
    throw usage(
      `no schema '${wanted}'`,
      suggestion ? `did you mean ${suggestion}?` : `there are ${schemaNames.join(', ')}`,
    )
  }
  if (name) stdout.write(`${JSON.stringify(jsonSchema(name, library), null, 1)}\n`)
  if (values.write === undefined) return exitCodes.ok
  const folder = resolve(cwd, values.write)
  makeDirectory(folder, 0o777)
  for (const each of schemaNames)
    replaceFile(
      join(folder, `${each}.schema.json`),
      `${JSON.stringify(jsonSchema(each, library), null, 1)}\n`,
      { mode: 0o666 },
    )
  return exitCodes.ok
}
