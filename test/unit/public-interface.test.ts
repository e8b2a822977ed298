/** Checks that each name of the public interface (docs/role-code.md) of 0.5.0 still exists, itself or as an alias. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { k3s } from '../../roles/k3s_cluster/facts/k3s.js'
import { helperNames } from '../../runner/expression/helpers.js'
import * as packageExports from '../../runner/index.js'
import * as roleExports from '../../runner/library/api.js'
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

/** An entry with two parts, such as `reboot.yaml drain`, gives two arguments. */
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
  k3sFacts: (name) => name in k3s.parse({ all: () => [], first: () => null }),
  packageExports: (name) => name in packageExports,
  roleExports: (name) => name in roleExports,
}

it.each(Object.entries(exists))('keeps the public %s', (kind, has) => {
  expect(frozen[kind]!.filter((entry) => !has(...entry.split(' ')))).toEqual([])
})
