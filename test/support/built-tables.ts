import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { inject } from 'vitest'
import { shippedYaml } from '../../runner/syntax/shipped-yaml.js'
import { deferIncludes } from './deferred-includes.js'

// Makes runs from source defer includes and use stored YAML, as the built program does.
// It runs before each test file, because some tests clear these tables.
const root = resolve(import.meta.dirname, '../..')
const build = process.env.TSPLAY_BUILT === '1' ? 'dist/runner' : inject('labBuild')
if (build) {
  const read = (name: string) => JSON.parse(readFileSync(resolve(root, build, name), 'utf8'))
  const yaml = new Map<string, string>(read('shipped-yaml.json'))
  deferIncludes(read('summaries.json'))
  shippedYaml.root = `${root}/`
  shippedYaml.find = (key) => yaml.get(key)
}
