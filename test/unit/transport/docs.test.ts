import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { faults } from '../../lab/engine/faults/kinds.js'

const root = resolve(import.meta.dirname, '../../..')

/** Returns the file and title of each test that the tables of a page cite. */
const citedTests = (page: string): { file: string; name: string }[] =>
  readFileSync(resolve(root, page), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('|') && line.includes('.test.ts`'))
    .flatMap((line) =>
      [...line.matchAll(/`(\w+\/[\w/-]+\.test\.ts)`((?:,? "[^"]+")*)/g)].flatMap(([, file, names]) =>
        [...names!.matchAll(/"([^"]+)"/g)].map(([, name]) => ({ file: file!, name: name! })),
      ),
    )

it.each([
  ['test/lab/transport/README.md', 50],
  ['test/lab/engine/faults/README.md', 3],
])('every test cited in %s exists', (page, minCount) => {
  const cited = citedTests(page)
  expect(cited.length).toBeGreaterThanOrEqual(minCount)
  const missing = cited.filter(
    ({ file, name }) => !readFileSync(resolve(root, 'test', file), 'utf8').includes(name),
  )
  expect(missing).toEqual([])
})

it('the README of the fault tests has a row for each tested fault', () => {
  const rows = readFileSync(resolve(root, 'test/lab/engine/faults/README.md'), 'utf8').split('\n')
  const cells = rows.filter((line) => line.startsWith('|')).map((line) => line.split('|').at(-2)!)
  const kinds = cells
    .filter((cell) => !cell.includes('.test.ts'))
    .flatMap((cell) => cell.match(/`[^`]+`/g) ?? [])
  expect(kinds.map((kind) => kind.slice(1, -1)).sort()).toEqual(Object.keys(faults).sort())
})

it('every connection method and ssh2 pitfall in the transport README cites a test', () => {
  const text = readFileSync(resolve(root, 'test/lab/transport/README.md'), 'utf8')
  const tableRows = text
    .split('\n')
    .filter((line) => /^\| [^|]/.test(line) && !/^\| (way|problem) \|/.test(line))
  expect(tableRows.filter((line) => !/\.test\.ts` "/.test(line))).toEqual([])
})
