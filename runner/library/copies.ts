import type { Files } from '../syntax/files.js'

/** Returns the current names of renamed roles or moved playbooks, by their former names. */
export function readRenames(
  table: 'roles' | 'playbooks',
  shipped: string,
  files: Files,
): Map<string, string> {
  const text = files.read(`${shipped}/tsplay_aliases/${table}.json`)?.text ?? '{}'
  return new Map<string, string>(Object.entries(JSON.parse(text)))
}

/** Returns the name of the shipped role that a project's role replaces, if any. */
export function replacedRole(role: string, shipped: string, files: Files): string | undefined {
  return files.isDirectory(`${shipped}/${role}`) ? role : readRenames('roles', shipped, files).get(role)
}
