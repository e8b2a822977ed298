import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

/** Returns the path of data that an earlier release has written. "Stored formats" in docs/journal.md lists the names. */
export const storedPath = (name: string): string => resolve(import.meta.dirname, '../recorded/stored', name)

type Places = Readonly<Record<string, string>>

/** Reads a fixture, and fills in its paths and addresses, such as `@PROJECT@`. */
export const readStored = (name: string, places: Places = {}): string =>
  readFileSync(storedPath(name), 'utf8').replace(/@([A-Z]+)@/g, (text, key: string) => places[key] ?? text)

/** Reads the files of a fixture that is a directory, by name. */
export const readStoredFiles = (name: string, places: Places = {}): Record<string, string> =>
  Object.fromEntries(
    readdirSync(storedPath(name)).map((file) => [file, readStored(`${name}/${file}`, places)]),
  )

/** Unpacks a fixture that is an archive, and returns the directory. */
export function unpackStored(name: string, dir: string): string {
  execFileSync('tar', ['-xzf', storedPath(name), '--no-same-owner', '-C', dir])
  return dir
}
