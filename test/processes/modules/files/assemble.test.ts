import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { encrypt } from '../../../../runner/secrets/vault/cipher.js'
import { writeEnvelope } from '../../../../runner/secrets/vault/envelope.js'
import { play, temporaryFolder } from '../../../support/playbook.js'

const vault = `$ANSIBLE_VAULT;1.1;AES256
31396362663863336166313138396263313435656466366466333434346234343333643365356531
6438353731333135373130613864366662343162366362330a333764643161646531636332303434
65613766343263633238653535323439643133343462616230366566366566613830356639323733
3732316635373836620a663235663232356139623236316432633530336363376136373862626230
6231
`

test('assemble decrypts vault fragments on the controller', async () => {
  const dir = temporaryFolder({ 'parts/a': vault, password: 'x' })
  const playbook = `- { hosts: all, gather_facts: false, tasks: [assemble: { src: parts, dest: ${dir}/out, remote_src: false }] }`
  await play(playbook, { dir, args: ['--vault-password-file', join(dir, 'password')] })
  expect(readFileSync(join(dir, 'out'), 'utf8')).toBe('plain\n')
})

test('copy keeps a decrypted vault out of the diff, and writes its bytes', async () => {
  const content = Buffer.from('pass\xe9-example\n', 'latin1')
  const dir = temporaryFolder({
    'parts/a': vault,
    'parts/b': writeEnvelope(encrypt(content, 'x', undefined)),
    password: 'x',
  })
  const tasks = `copy: { src: parts/a, dest: ${dir}/one }, copy: { src: parts/, dest: ${dir}/tree }`
  const args = ['--diff', '--vault-password-file', join(dir, 'password')]
  const { stdout } = await play(`- { hosts: all, gather_facts: false, tasks: [${tasks}] }`, { dir, args })
  expect(stdout).toContain('(secret, changed)')
  expect(stdout).not.toMatch(/plain|-example/)
  expect(readFileSync(join(dir, 'one'), 'utf8')).toBe('plain\n')
  expect(readFileSync(join(dir, 'tree/b'))).toEqual(content)
})

test.each([
  ['template: { src: parts/a', 'password=old-example\nname=h1\n'],
  [
    'assemble: { src: parts, remote_src: false',
    'password=old-example\nname={{ inventory_hostname }}\nopen\n',
  ],
])('%s } keeps a decrypted vault and the previous content out of the diff', async (task, written) => {
  const content = Buffer.from('password=old-example\nname={{ inventory_hostname }}\n')
  const dir = temporaryFolder({
    'parts/a': writeEnvelope(encrypt(content, 'x', undefined)),
    'parts/b': 'open\n',
    out: 'password=older-example\n',
    password: 'x',
  })
  const args = ['--diff', '--vault-password-file', join(dir, 'password')]
  const playbook = `- { name: "{{ 'Jinja' }}", hosts: all, gather_facts: false, tasks: [${task}, dest: ${dir}/out }] }`
  const { stdout } = await play(playbook, { dir, args })
  expect(stdout).toContain('(secret, changed)')
  expect(stdout).not.toContain('-example')
  expect(readFileSync(join(dir, 'out'), 'utf8')).toBe(written)
})

test('with decrypt: false, files stay encrypted and need no password', async () => {
  const dir = temporaryFolder({ 'parts/a': vault })
  const tasks = `assemble: { src: parts, dest: ${dir}/one, remote_src: false, decrypt: false }, copy: { src: parts/a, dest: ${dir}/two, decrypt: false }`
  await play(`- { hosts: all, gather_facts: false, tasks: [${tasks}] }`, { dir })
  for (const name of ['one', 'two']) expect(readFileSync(join(dir, name), 'utf8')).toBe(vault)
})
