import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const root = join(import.meta.dirname, '../../..')

// Without an option, the sync of uutils ignores its files, and flushes all file systems.
it('no script passes a file to sync without an option', () => {
  const sources = ['roles', 'runner/modules']
    .flatMap((dir) =>
      readdirSync(join(root, dir), { recursive: true }).map((path) => join(dir, String(path))),
    )
    .filter((path) => /\.(sh|ts)$/.test(path))
  const plain = /(^|[\s;&|])sync ("?\$|\{\}|\w+\.new)/
  expect(sources.length).toBeGreaterThan(100)
  expect(sources.filter((path) => plain.test(readFileSync(join(root, path), 'utf8')))).toEqual([])
})
