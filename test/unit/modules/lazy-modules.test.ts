import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { modules } from '../../../runner/modules/registry.js'
import { lazyRegistry } from '../../../scripts/bundle/lazy-modules.js'

it('builds each module when it is first used', () => {
  const source = readFileSync(new URL('../../../runner/modules/registry.ts', import.meta.url), 'utf8')
  const lazy = lazyRegistry(source)
  expect(lazy.match(/^ {2}get \w+\(\)/gm)).toHaveLength(Object.keys(modules).length)
  expect(lazy.match(/^import (?!type|\{ type)/gm)).toBeNull()
})
