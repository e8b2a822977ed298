import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { type CodeDoc, diagnosticCodes } from '../../../runner/diagnostic-codes.js'

const root = resolve(import.meta.dirname, '../../..')
const listFiles = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name))

const pages = [...readdirSync(root), ...['docs', 'roles', 'test/lab'].flatMap(listFiles)].filter((name) =>
  name.endsWith('.md'),
)

/** Returns the anchors that GitHub generates for the headings in a file. */
function anchorsOf(path: string): string[] {
  const text = readFileSync(path, 'utf8').replaceAll(/^```[\s\S]*?^```$/gm, '')
  return [...text.matchAll(/^#+ (.+)$/gm)].map(([, title]) =>
    title!
      .toLowerCase()
      .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(/\s/g, '-'),
  )
}

function isBroken(link: string, page: string): boolean {
  if (/^[a-z]+:/.test(link)) return false
  const [path = '', anchor] = link.split('#')
  const target = path === '' ? join(root, page) : resolve(root, dirname(page), path)
  if (!existsSync(target)) return true
  return anchor !== undefined && !anchorsOf(target).includes(anchor)
}

const linksIn = (text: string): string[] => [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!)

it.each(pages)('links in %s point to existing files and headings', (page) => {
  const text = readFileSync(join(root, page), 'utf8').replaceAll(/^```[\s\S]*?^```$/gm, '')
  expect(linksIn(text).filter((link) => isBroken(link, page))).toEqual([])
})

it('the links of tsplay explain point to existing pages and headings', () => {
  const links = Object.values<CodeDoc>(diagnosticCodes).flatMap((doc) => linksIn(doc.meaning + doc.solution))
  expect(links.length).toBeGreaterThan(5)
  expect(links.filter((link) => isBroken(link, 'docs/errors.md'))).toEqual([])
})

it('the pages that messages, comments and tests name exist', () => {
  const mentions = ['runner', 'roles', 'playbooks', 'inventories', 'scripts', 'test']
    .flatMap(listFiles)
    .filter((path) => /\.(?:ts|ya?ml|sh|ejs|py)$/.test(path) && statSync(join(root, path)).isFile())
    .flatMap((path) => {
      const links = readFileSync(join(root, path), 'utf8').match(/\b(?:docs|roles)\/[\w/-]+\.md(?:#[\w-]+)?/g)
      return (links ?? []).map((link) => ({ path, link }))
    })
  expect(mentions.length).toBeGreaterThan(30)
  expect(mentions.filter(({ link }) => isBroken(link, 'README.md'))).toEqual([])
})
