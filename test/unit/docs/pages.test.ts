import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { shippedRoles } from '../../../scripts/docs/roles.js'
import { pages } from '../../../scripts/docs.js'

const root = new URL('../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8')

it.each(Object.keys(pages))('%s is up to date (npm run docs)', (path) => {
  expect(read(path)).toBe(pages[path]!())
})

const manual = readdirSync(new URL('docs', root)).filter((name) => name.endsWith('.md'))

it("the README, the manual and the roles' READMEs have at most 52,000 words", () => {
  const paths = [
    ...['README.md', 'roles/README.md'],
    ...manual.map((name) => `docs/${name}`),
    ...shippedRoles().map((role) => `roles/${role}/README.md`),
  ]
  expect(paths.map(read).join('\n').match(/\S+/g)!.length).toBeLessThanOrEqual(52_000)
})

it('the contents of the manual link to each page', () => {
  const contents = read('docs/README.md')
  expect(manual.filter((name) => name !== 'README.md' && !contents.includes(`](${name})`))).toEqual([])
})
