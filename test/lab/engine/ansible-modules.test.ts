import { afterAll, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'

const lab = openLab(ourLabDir())
const host = 'agent-1'
afterAll(() => lab.fresh(host))

async function sh(script: string): Promise<string> {
  const { code, stdout, stderr } = await lab.exec(host, `set -e; cd /opt; ${script}`, 'root')
  expect(code, stderr).toBe(0)
  return stdout.trim()
}

function run(...tasks: readonly string[]) {
  const site = `# tsplay: jinja\n- { hosts: ${host}, gather_facts: false, become: true, tasks: [${tasks.map((task) => `{ ${task} }`)}] }\n`
  return play(site, { hosts: 0, args: ['-i', lab.inventoryPath] })
}

it('keeps the group of a file in a setgid directory', async () => {
  await sh(
    'install -d -m 2775 -g users d; for f in a b c; do install -m 640 -g root /dev/null d/$f; done; chmod 644 d/c',
  )
  await sh('ln -s a d/l; chgrp -h root d/l')
  await run(
    'lineinfile: { path: "/opt/d/{{ item }}", line: b }, loop: [a, c]',
    `copy: { dest: "/opt/d/{{ item }}", content: x, owner: root, group: root, mode: '0640' }, loop: [b, l]`,
    'file: { path: /opt/d/new, state: directory, mode: go-rwx }',
  )
  expect(await sh('stat -c %G:%a d/* | xargs')).toBe('root:640 root:640 root:644 root:640 users:2700')
  expect(await sh('cat d/a d/b')).toBe('b\nx')
})

it('keeps the owner and group of a link that it creates again', async () => {
  await sh('ln -s /etc one; ln -s /usr two; chown -h debian:adm one two')
  await run(
    'file: { path: /opt/one, src: /etc, state: link, follow: false, owner: daemon }',
    'file: { path: /opt/two, src: /etc, state: link, follow: false, owner: debian }',
  )
  expect(await sh('stat -c %U:%G one two | xargs')).toBe('daemon:adm debian:root')
})

it('tells a user who cannot keep the owner', async () => {
  await sh('install -d -m 777 open; install -m 666 /dev/null open/f')
  const copy = (more: string) => run(`copy: { dest: /opt/open/f, content: x${more} }, become_user: debian`)
  expect((await copy(', owner: root')).exitCode).toBe(2)
  expect((await copy('')).stdout).toContain('has the owner debian, because the host did not allow root')
})

it('extracts a file below a directory that the mode would close to the user', async () => {
  await sh('mkdir -p s/sub; echo b > s/sub/b; tar -C s -cf a.tar sub/b; install -d -o debian x')
  await run(
    `unarchive: { src: /opt/a.tar, dest: /opt/x, remote_src: true, mode: 'u=rw,g=r,o=' }, become_user: debian`,
  )
  expect(await sh('ls -A x; cat x/sub/b')).toBe('sub\nb')
})

it('accepts an empty list of authorized keys', async () => {
  expect((await run(`authorized_key: { user: debian, key: '' }`)).trace).toEqual([
    `authorized_key ${host}: ok`,
  ])
})

it('binds another directory over a bind mount, once', async () => {
  await sh('mkdir a b m; touch a/a b/b; mount --bind a m')
  const task = 'mount: { src: /opt/b, path: /opt/m, fstype: none, opts: bind, state: mounted }'
  expect((await run(task, task)).trace).toEqual([`mount ${host}: changed`, `mount ${host}: ok`])
  expect(await sh('ls m')).toBe('b')
})

it('leaves the current alternative automatic, and changes its priority', async () => {
  await sh('update-alternatives --install /opt/link choice /bin/true 10')
  const task = (more: string) => `alternatives: { name: choice, path: /bin/true${more} }`
  const { trace } = await run(task(''), task(', priority: 20'), task(', priority: 20'))
  expect(trace.map((line) => line.split(': ')[1])).toEqual(['ok', 'changed', 'ok'])
  expect(await sh('update-alternatives --query choice')).toMatch(/Status: auto.*Priority: 20/s)
})
