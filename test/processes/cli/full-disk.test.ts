import { describe, expect, it } from 'vitest'
import { canMount, onFullDisk } from './full-disk.js'

const tasks = (...lines: string[]): string =>
  `- hosts: all\n  gather_facts: false\n  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

/** A task whose failure is handled. The files show which parts have run. */
const handled = (task: string): string =>
  tasks(
    `{ block: [{ ${task} }], rescue: [{ command: touch rescue }, fail: {}], always: [{ command: touch always }] }`,
  )

const files = {
  'hosts.yaml': 'all: { hosts: { h1: { ansible_connection: local } } }\n',
  'play.yaml': tasks('command: touch first', 'command: touch last'),
  'password.yaml': handled(`debug: { msg: "{{ lookup('password', 'full/password') }}" }`),
  'fetch.yaml': handled('fetch: { src: hosts.yaml, dest: full/earlier, flat: true }'),
  'pull.yaml': handled('synchronize: { src: "{{ playbook_dir }}/source/", dest: full/, mode: pull }'),
  'bundle.yaml': handled('kube_bundle: { dest: "{{ playbook_dir }}/full/earlier", hosts: [] }'),
  'source/file': 'text',
  secret: 'open sesame',
}

const vault = '--vault-password-file secret'
const encrypted = `tsplay vault encrypt ${vault} full/earlier`
const oneLine = /^error: .*no space left on device\n$/

describe.skipIf(!canMount)('on a full file system', { timeout: 120_000 }, () => {
  it.each(['password', 'fetch', 'pull', 'bundle'])(
    'the task of %s.yaml fails, and rescue and always run',
    async (name) => {
      const ran = await onFullDisk(`tsplay -i hosts.yaml ${name}.yaml`, files)
      expect(ran.stdout).toMatch(/full\/\w+.*no space left on device/)
      expect([ran.status, ran.stderr, ran.changed, ran.has('rescue'), ran.has('always')]).toEqual([
        2,
        '',
        [],
        true,
        true,
      ])
    },
  )

  it.each([
    ['init --server 192.0.2.1 --k3s-version v1.34.1+k3s1 full/inventory.yaml', 1],
    ['schema --write full', 1],
    [`vault encrypt ${vault} full/earlier`, 1],
    [`vault decrypt ${vault} full/earlier`, 1, encrypted],
    [`vault rekey ${vault} --new-vault-password-file hosts.yaml full/earlier`, 1, encrypted],
    [`vault create ${vault} full/new`, 1, 'export EDITOR="cp secret"'],
    [`vault edit ${vault} full/earlier`, 1, `${encrypted}; export EDITOR="cp secret"`],
    [`vault edit ${vault} full/earlier`, 2, `${encrypted}; export EDITOR=true TMPDIR=$PWD/full`],
    ...['html', 'junit', 'trace'].map((kind) => [`-i hosts.yaml play.yaml --report ${kind}=full/earlier`, 2]),
  ] as [string, number, string?][])(
    'tsplay %s keeps the files, and exits with %i',
    async (command, code, prepare) => {
      const ran = await onFullDisk(`tsplay ${command}`, files, prepare)
      expect(ran.stderr).toMatch(oneLine)
      expect([ran.status, ran.changed]).toEqual([code, []])
    },
  )

  it.each([
    '--version >/dev/full',
    'inventory -i hosts.yaml --list >full/list',
    // The last page of this file has room for a part of the output.
    'schema playbook >>full/earlier',
    `vault encrypt_string ${vault} text >/dev/full`,
  ])('tsplay %s reports its lost output', async (command) => {
    const ran = await onFullDisk(`tsplay ${command}`, files)
    expect([ran.status, ran.stderr]).toEqual([
      2,
      'error: the output cannot be written: no space left on device\n',
    ])
  })

  it('a playbook runs to its end without its output', async () => {
    const ran = await onFullDisk('tsplay -i hosts.yaml play.yaml >/dev/full', files)
    expect(ran.stderr).toMatch(oneLine)
    expect([ran.status, ran.has('last')]).toEqual([2, true])
  })

  it('a playbook runs without its journal', async () => {
    const ran = await onFullDisk('tsplay -i hosts.yaml play.yaml --journal full', files)
    expect(ran.stderr).toMatch(/^(warning: .*no space left on device.*\n)+$/)
    expect([ran.status, ran.has('last')]).toEqual([0, true])
  })
})
