import { basename } from 'node:path'
import { languageIn, markedLanguage } from '../expression/language.js'
import type { Files } from '../syntax/files.js'

/** Returns the current names of renamed roles, or of moved playbooks or code, by their former names. */
export function readRenames(
  table: 'roles' | 'playbooks' | 'imports',
  shipped: string,
  files: Files,
): Map<string, string> {
  const text = files.read(`${shipped}/tsplay_aliases/${table}.json`)?.text ?? '{}'
  return new Map<string, string>(Object.entries(JSON.parse(text)))
}

/** Returns the name of the shipped role that the project's role at `path` replaces, if any. */
export function replacedRole(path: string, shipped: string, files: Files): string | undefined {
  const role = basename(path)
  if (!files.isDirectory(`${shipped}/${role}`)) return readRenames('roles', shipped, files).get(role)
  return isNamesake(path, shipped, files) ? undefined : role
}

/**
 * Whether a role belongs to an Ansible project that uses the name of a shipped role for its own purpose.
 * Its name is listed in `namesakes.json`, its tasks have Jinja, and none has `<%` or a `# tsplay:` line.
 */
export function isNamesake(path: string, shipped: string, files: Files): boolean {
  const names: string[] = JSON.parse(files.read(`${shipped}/tsplay_aliases/namesakes.json`)?.text ?? '[]')
  if (!names.includes(basename(path))) return false
  const tasks = (files.list(`${path}/tasks`) ?? [])
    .filter(({ name }) => /\.ya?ml$/.test(name))
    .flatMap(({ name }) => files.read(`${path}/tasks/${name}`) ?? [])
  const languages = tasks.map(({ text }) => languageIn(text))
  return languages.includes('jinja') && !languages.includes('javascript') && !tasks.some(markedLanguage)
}
