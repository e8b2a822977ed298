import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Script } from 'node:vm'
import { expect, it } from 'vitest'
import { createCacheWriter, userCodeCachePath } from '../../../scripts/bundle/code-cache.js'
import { temporaryFolder } from '../../support/playbook.js'

it('caches compiled code in a private directory', () => {
  const home = temporaryFolder()
  const path = userCodeCachePath('digest', { XDG_CACHE_HOME: join(home, 'cache') })!
  expect(statSync(join(home, 'cache/tsplay')).mode & 0o777).toBe(0o700)
  const text = '(() => 42)'
  const script = new Script(text)
  let compiled = 1000
  const writeCache = createCacheWriter(script, path, () => compiled)
  compiled = 1100
  writeCache()
  expect(readdirSync(join(home, 'cache/tsplay'))).toEqual([])
  compiled = 2000
  const others = ['notes.txt', 'a.code', 'b', 'c', 'd', 'e'].map((name) => join(home, 'cache/tsplay', name))
  for (const other of others) writeFileSync(other, '')
  writeCache()
  expect(others.every((other) => existsSync(other))).toBe(true)
  const cachedData = readFileSync(path)
  expect(new Script(text, { cachedData }).cachedDataRejected).toBe(false)
  expect(statSync(path).mode & 0o777).toBe(0o600)
})

it('does not cache code if the directory is accessible to others or cannot be created', () => {
  const home = temporaryFolder({ file: '' })
  mkdirSync(join(home, 'tsplay'), { mode: 0o755 })
  expect(userCodeCachePath('digest', { XDG_CACHE_HOME: home })).toBeUndefined()
  expect(userCodeCachePath('digest', { XDG_CACHE_HOME: join(home, 'file') })).toBeUndefined()
})
