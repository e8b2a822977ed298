import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Diagnostic } from '../../../runner/errors.js'
import { findShippedYaml } from '../../../runner/syntax/packed-yaml.js'
import { shippedYaml } from '../../../runner/syntax/shipped-yaml.js'
import { parseYaml, parseYamlData } from '../../../runner/syntax/yaml.js'
import { packFiles, shippedYamlPaths } from '../../../scripts/bundle/built-yaml.js'
import { temporaryFolder } from '../../support/playbook.js'

const root = resolve(import.meta.dirname, '../../..')

function store(folder: string): void {
  const files = new Map(packFiles(shippedYamlPaths(folder)))
  Object.assign(shippedYaml, { root: `${folder}/`, find: (digest: string) => files.get(digest) })
}

function clear(): void {
  shippedYaml.find = undefined
}

beforeEach(clear)
afterEach(clear)

function parse(path: string, text = readFileSync(path, 'utf8'), parser = parseYaml) {
  const diagnostics: Diagnostic[] = []
  return { node: parser({ path, text }, (each) => diagnostics.push(each)), diagnostics }
}

describe('the stored YAML', () => {
  it('equals the parsed YAML for every shipped file', () => {
    const paths = shippedYamlPaths(root)
    const parsed = paths.map((path) => parse(path))
    store(root)
    for (const [at, path] of paths.entries()) {
      const { node, diagnostics } = parsed[at]!
      expect(isDeepStrictEqual(parse(path), parsed[at]), path).toBe(true)
      if (node && diagnostics.length === 0) expect(findShippedYaml(node.span.file), path).toBeDefined()
    }
  })

  it.each([
    ['aliases and merges', 'a: &a { b: 1, "c d": ~ }\ne: { <<: *a, f: [*a, no, "x"] }\ng: |\n  text\nh:\n'],
    ['a tag', 'a: !unsafe "<%= b %>"\n'],
    ['numbers that JSON lacks', 'a: [.inf, .nan, -0.0]\n'],
    ['a warning', 'a: 1.10\n'],
    ['an error', 'a: [\n'],
    ['a split template tag', 'a: [<%= b, c %>]\n'],
  ])('changes no result for a file with %s', (_, text) => {
    const folder = temporaryFolder({ 'playbooks/a.yaml': text, 'roles/a/tasks/main.yaml': '[]\n' })
    const results = () =>
      [parseYaml, parseYamlData].map((parser) => parse(`${folder}/playbooks/a.yaml`, text, parser))
    const parsed = results()
    store(folder)
    expect(results()).toStrictEqual(parsed)
  })

  it('is not used for an edited file, or for a copy', () => {
    const folder = temporaryFolder({ 'playbooks/a.yaml': 'a: 1\n', 'roles/a/tasks/main.yaml': '[]\n' })
    store(folder)
    expect(findShippedYaml({ path: `${folder}/playbooks/a.yaml`, text: 'a: 1\n' })).toBeDefined()
    expect(findShippedYaml({ path: `${folder}/playbooks/a.yaml`, text: 'a: 2\n' })).toBeUndefined()
    expect(findShippedYaml({ path: `${folder}/mine/playbooks/a.yaml`, text: 'a: 1\n' })).toBeUndefined()
  })
})
