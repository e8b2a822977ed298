/** Checks that each name of the public interface (docs/role-code.md) of the releases still exists, itself or as an alias. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { helperNames } from '../../runner/expression/helpers.js'
import { publicNames } from '../../scripts/release/public-names.js'
import { declarationsIn } from '../../scripts/roles/declarations.js'
import { codeFiles, functionFiles } from '../../scripts/roles/globals.js'
import { namesOf } from '../../scripts/roles/names.js'
import {
  child,
  entriesOf,
  itemsOf,
  readSources,
  roleOf,
  root,
  textOf,
  yamlOf,
} from '../../scripts/roles/sources.js'
import { lastRelease } from '../support/releases.js'

const readJson = (path: string) => JSON.parse(readFileSync(`${root}/${path}`, 'utf8'))
const frozen: Record<string, string[]> = readJson('test/recorded/compatibility/public-interface.json')

const sources = readSources()
const { declared, set } = namesOf(sources)
const fileAt = (wanted: string) => sources.find(({ path }) => path === wanted)
const renamedRoles = readJson('roles/tsplay_aliases/roles.json')
const movedPlaybooks = readJson('roles/tsplay_aliases/playbooks.json')
const formerVariables = entriesOf(
  child(yamlOf(fileAt('roles/tsplay_aliases/meta/main.yaml')!), 'former_names'),
).flatMap(({ value }) => itemsOf(value).map(textOf))
const functions = functionFiles(sources)
const formerFunctions = fileAt('roles/tsplay_aliases/functions/renamed.ts')!.text.split(/\W+/)

/** Finds names that are now private or aliases. An entry with two parts, such as `reboot.yaml drain`, gives two arguments. */
const exists: Record<string, (...parts: string[]) => unknown> = {
  playbooks: (name) => fileAt(`playbooks/${name}`) ?? movedPlaybooks[name],
  options: (playbook, option) =>
    declarationsIn(fileAt(`playbooks/${playbook}`)!).some(({ name }) => name === option),
  roles: (role) => sources.some(({ path }) => roleOf(path) === (renamedRoles[role] ?? role)),
  taskFiles: (role, name) =>
    fileAt(`roles/${renamedRoles[role] ?? role}/tasks/${name}.yaml`) ??
    fileAt(`roles/tsplay_aliases/tasks/${role}/${name}.yaml`),
  variables: (name) => declared.has(name) || set.has(name) || formerVariables.includes(name),
  modules: (name) => codeFiles(sources, 'library').has(name),
  functions: (name) => helperNames.has(name) || functions.has(name) || formerFunctions.includes(name),
}

it.each(Object.entries(publicNames(sources)))('keeps the public %s', (kind, current) => {
  expect(
    frozen[kind]!.filter((entry) => !current.includes(entry) && !exists[kind]?.(...entry.split(' '))),
  ).toEqual([])
})

it('has the names of the last release', () => {
  expect(frozen.releases).toContain(lastRelease)
})
