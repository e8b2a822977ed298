import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { vi } from 'vitest'
import * as digest from '../../runner/library/digest.js'
import * as code from '../../runner/library/shipped-code.js'
import { shippedYaml } from '../../runner/syntax/shipped-yaml.js'
import { deferIncludes } from '../support/deferred-includes.js'
import { memoize } from '../support/shipped-files.js'

const root = resolve(import.meta.dirname, '../..')

function cachedFor<T>(folder: string, compute: (path: string) => T): (path: string) => T {
  const cached = memoize(compute)
  return (path) => (resolve(path) === folder ? cached : compute)(path)
}

const findShippedCode = cachedFor(resolve(root, 'roles'), code.findShippedCode)
const shippedDigest = cachedFor(root, digest.shippedDigest)

/** Hashes the roles and playbooks of this checkout once per worker instead of once per run, because no test edits them. */
export function cacheShippedHashes(): void {
  vi.spyOn(code, 'findShippedCode').mockImplementation(findShippedCode)
  vi.spyOn(digest, 'shippedDigest').mockImplementation(shippedDigest)
}

const readBuild = memoize((folder) => {
  const read = (name: string) => JSON.parse(readFileSync(resolve(root, folder, name), 'utf8'))
  return { summaries: read('summaries.json'), yaml: new Map<string, string>(read('shipped-yaml.json')) }
})

/** Makes runs from source defer includes and use stored YAML, as the program in this folder does. */
export function useBuild(folder: string): void {
  const { summaries, yaml } = readBuild(folder)
  deferIncludes(summaries)
  shippedYaml.root = `${root}/`
  shippedYaml.find = (key) => yaml.get(key)
}
