import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { readVersion } from '../../runner/version.js'

const read = (name: string) => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')

it('has the version of the first section of the changelog, and of the lock file', () => {
  expect(/^## (.*)/m.exec(read('CHANGELOG.md'))?.[1]).toBe(readVersion())
  expect(JSON.parse(read('package-lock.json')).version).toBe(readVersion())
})
