import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

const root = new URL('../../../', import.meta.url)
const page = readFileSync(new URL('docs/troubleshoot.md', root), 'utf8')

/** The source code without comments. A `…` in a documented message matches an interpolated value in the source. */
const source = ['runner/', 'roles/', 'playbooks/']
  .flatMap((folder) =>
    readdirSync(new URL(folder, root), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(?:ts|yaml)$/.test(name))
      .map((name) => readFileSync(new URL(`${folder}${name}`, root), 'utf8')),
  )
  .join('\n')
  .replaceAll(/^\s*(?:\/\/|\/?\*|#).*$/gm, '')

/** The quoted messages in the first column of tables whose heading is `message`. */
const messages = [...page.matchAll(/^\| message[^|]*\|.*\n\|.*\n((?:\|.*\n)+)/gm)].flatMap(([, rows]) =>
  rows!
    .split('\n')
    .flatMap((row) => [...(row.split(' | ')[0] ?? '').matchAll(/`([^`]+)`/g)].map(([, text]) => text!)),
)

it('finds the messages in docs/troubleshoot.md', () => expect(messages.length).toBeGreaterThan(15))

it.each(messages)('the source contains the documented message: %s', (message) => {
  const parts = message.split('…').map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  expect(source).toMatch(new RegExp(parts.join('.*')))
})
