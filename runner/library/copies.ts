import { basename } from 'node:path'
import { languageIn, markedLanguage } from '../expression/language.js'
import type { Files } from '../syntax/files.js'
import { toPlain } from '../syntax/read.js'
import { parseYaml } from '../syntax/yaml.js'
import { type Project, projectRoleFolders, rolesIn, sharedCode } from './find.js'
import { shippedFolder } from './shipped-folder.js'

/** The key with which each shipped role and playbook states its version. A copy keeps it. */
export const versionKey = 'tsplay_version'

/** Whether `roles/names.json` lists a role as one whose name k3s-ansible uses too. */
function isSharedName(path: string, files: Files): boolean {
  const text = files.read(`${shippedFolder('roles', files)}/names.json`)?.text ?? '{}'
  return (JSON.parse(text).shared ?? []).includes(basename(path))
}

/** Whether the tasks of a role have Jinja, and none has `<%` or a `# tsplay:` line. */
function isAnsibleRole(path: string, files: Files): boolean {
  const tasks = (files.list(`${path}/tasks`) ?? [])
    .filter(({ name }) => /\.ya?ml$/.test(name))
    .flatMap(({ name }) => files.read(`${path}/tasks/${name}`) ?? [])
  const languages = tasks.map(({ text }) => languageIn(text))
  return languages.includes('jinja') && !languages.includes('javascript') && !tasks.some(markedLanguage)
}

/** Whether a role belongs to an Ansible project that uses the name of a shipped role for its own purpose. */
export const isNamesake = (path: string, files: Files): boolean =>
  isSharedName(path, files) && isAnsibleRole(path, files)

const isShippedRoleName = (path: string, files: Files): boolean =>
  basename(path) !== sharedCode && files.isDirectory(`${shippedFolder('roles', files)}/${basename(path)}`)

/** Whether a role of the project takes the place of a shipped one. */
export const isRoleCopy = (path: string, files: Files): boolean =>
  isShippedRoleName(path, files) && !isNamesake(path, files)

/** Returns the directories of the project's copies. */
export const findRoleCopies = (project: Project): string[] =>
  projectRoleFolders(project, shippedFolder('roles', project.files))
    .flatMap((folder) => rolesIn(folder, project.files).map((role) => `${folder}/${role}`))
    .filter((path) => isRoleCopy(path, project.files))

export function versionOfRole(path: string, files: Files): string | undefined {
  const file = files.read(`${path}/meta/main.yaml`) ?? files.read(`${path}/meta/main.yml`)
  const meta = file && parseYaml(file, () => undefined)
  return meta && Object(toPlain(meta))[versionKey]?.toString()
}
