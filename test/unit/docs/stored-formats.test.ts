import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { root } from '../../../scripts/roles/sources.js'
import { storedPath } from '../../support/stored.js'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

const rows = read('docs/journal.md')
  .split('## Stored formats')[1]!
  .match(/^\| .*/gm)!
  .slice(1)
const fixturesOf = (row: string): string[] =>
  row
    .split('|')
    .at(-2)!
    .match(/[^`, ]+/g) ?? []

it('each stored format has a fixture, and each fixture a format', () => {
  expect(rows.filter((row) => fixturesOf(row).length === 0)).toEqual([])
  // The journals, resume files and saved plans belong to that project.
  expect([...rows.flatMap(fixturesOf), 'project'].sort()).toEqual(readdirSync(storedPath('')).sort())
})

it('a test opens each fixture', () => {
  const tests = readdirSync(`${root}/test`, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => read(`test/${path}`))
    .filter((text) => text.includes('/stored.js'))
    .join()
  const names = rows.flatMap(fixturesOf).map((name) => name.replace(/\.(k3s|kubeadm)\.json$/, ''))
  expect(names.filter((name) => !tests.includes(`'${name}'`))).toEqual([])
})
