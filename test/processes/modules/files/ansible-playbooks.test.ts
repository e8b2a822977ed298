import { once } from 'node:events'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { play, runInFolder, temporaryFolder } from '../../../support/playbook.js'
import { needsTools } from '../../../support/tools.js'

const playbooks = resolve(import.meta.dirname, '../../../support/ansible-playbooks/local')
const yesterday = Date.now() - 86_400_000

const web = createServer(({ headers, url }, response) => {
  if (url === '/named') response.setHeader('Content-Disposition', 'attachment; filename="../given.txt"')
  if (url === '/moved') response.writeHead(302, { Location: '/list' }).end()
  else if (Date.parse(headers['if-modified-since'] ?? '') >= yesterday) response.writeHead(304).end()
  else response.end('new\n')
})
beforeAll(() => once(web.listen(0, '127.0.0.1'), 'listening').then(() => undefined))
afterAll(() => void web.close())

function useStrictUmask(): void {
  const before = process.umask(0o077)
  onTestFinished(() => void process.umask(before))
}

/** Each playbook asserts its own results, and passes with ansible-playbook 2.19. `# Needs:` lists its programs. */
test.each(readdirSync(playbooks).filter((name) => name.endsWith('.yaml')))('%s passes', async (name) => {
  needsTools(
    ...(/^# Needs: (.*)$/m.exec(readFileSync(join(playbooks, name), 'utf8'))?.[1]?.split(', ') ?? []),
  )
  useStrictUmask()
  const variables = `dir=${temporaryFolder()} url=http://127.0.0.1:${(web.address() as AddressInfo).port}`
  const args = ['-i', 'node,', '-c', 'local', '-e', variables, join(playbooks, name)]
  const { exitCode, stderr, trace, events } = await runInFolder(temporaryFolder(), args, {})
  const last = events.findLast(({ type }) => type === 'host_finished')
  expect(exitCode, stderr + JSON.stringify(last)).toBe(0)
  expect(trace.at(-1)).toMatch(/^assert.*: ok$/)
})

test('tasks in JavaScript ignore the umask and use its regular expressions', async () => {
  useStrictUmask()
  const dir = temporaryFolder()
  const { messages } = await play(`- hosts: web
  gather_facts: false
  tasks:
    - lineinfile: { path: ${dir}/new/file, line: Zürich, create: true }
    - replace: { path: ${dir}/new/file, regexp: '^\\w+[^]', replace: x }
    - { command: cat ${dir}/new/file, register: file }
    - debug: { msg: <%= file.stdout %> }
`)
  expect(messages).toEqual(['h1: xrich'])
  expect(['new', 'new/file'].map((path) => statSync(join(dir, path)).mode & 0o777)).toEqual([0o755, 0o644])
})

test('tasks in JavaScript keep CRLF, and fetch private files', async () => {
  const dir = temporaryFolder()
  writeFileSync(join(dir, 'file'), 'a\r\nb')
  await play(`# tsplay: javascript
- hosts: h1
  gather_facts: false
  tasks:
    - lineinfile: { path: ${dir}/file, regexp: ^a, line: c }
    - lineinfile: { path: ${dir}/file, line: b }
    - blockinfile: { path: ${dir}/file, block: x, marker: '{mark}', insertbefore: BOF }
    - fetch: { src: ${dir}/file, dest: ${dir}/fetched, flat: true }
`)
  expect(readFileSync(join(dir, 'fetched'), 'utf8')).toBe('BEGIN\r\nx\r\nEND\r\nc\r\nb')
  expect(statSync(join(dir, 'fetched')).mode & 0o777).toBe(0o600)
})

test('a hard link with attributes in Jinja refuses to replace a link to another file', async () => {
  const dir = temporaryFolder()
  const { trace } = await play(`# tsplay: jinja
- hosts: h1
  gather_facts: false
  tasks:
    - { name: prepare, shell: cd ${dir} && touch a b && ln -s b link }
    - { name: follow, file: &hard { path: ${dir}/link, src: ${dir}/a, state: hard, mode: '0600' }, ignore_errors: true }
    - { name: replace, file: { <<: *hard, follow: false } }
`)
  expect(trace.slice(1)).toEqual([expect.stringMatching(/^follow h1: failed/), 'replace h1: changed'])
})

test('check_mode: true in JavaScript leaves no task of a real run unknown', async () => {
  const { trace } = await play(`# tsplay: javascript
- hosts: web
  gather_facts: false
  tasks:
    - { name: wait, wait_for: { path: ${temporaryFolder()}/missing }, check_mode: true, register: probe }
    - { name: next, debug: { msg: x }, when: '!probe.failed' }
`)
  expect(trace).toEqual(['wait h1: skipped', 'next h1: ok'])
})
