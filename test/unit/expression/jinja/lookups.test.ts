import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'
import { sopsText, vaultText } from '../../../support/vault.js'

function run(task: string) {
  const dir = temporaryFolder({
    pw: 'pw',
    vault: vaultText('clear-token'),
    'value.yml': `a: !vault ${JSON.stringify(vaultText('x'))}`,
    'a.sops.yml': sopsText,
    'files/a.conf': '',
    'files/b.conf': '',
    'files/.c.conf': '',
    'templates/outer.j2': "{% include 'vault' %}",
    'templates/own.j2': '{{ own }} {{ double }}',
    'group_vars/all.yml': 'double: "{{ own * 2 }}"',
  })
  return play(`- { hosts: h1, gather_facts: false, tasks: [{ ${task} }] }`, {
    dir,
    hosts: 3,
    args: ['--vault-password-file', join(dir, 'pw')],
  })
}

it.each([
  "'file', 'vault'",
  "'unvault', 'vault'",
  "'password', 'vault'",
  "'template', 'vault'",
  "'template', 'outer.j2'",
])('decrypts and masks lookup(%s)', async (call) => {
  expect(
    (await run(`debug: { msg: "{{ lookup(${call}) }} {{ lookup(${call}) | length }}" }`)).messages,
  ).toEqual(['h1: *** 11'])
})

it.each([
  ["{{ lookup('file', 'a.sops.yml') }}", 'is encrypted with sops'],
  ["{{ lookup('file', 'value.yml') | from_yaml }}", 'contains a !vault value'],
  ["<%= readFile(playbook_dir + '/vault') %>", 'is encrypted'],
])('fails instead of returning ciphertext for %s', async (text, cause) => {
  expect(await run(`debug: { msg: "${text}" }`)).toMatchObject({
    exitCode: 2,
    stdout: expect.stringContaining(cause),
  })
})

it.each([
  ['debug: { msg: "{{ item | basename }}" }, with_fileglob: "[!a]*.conf"', 'b.conf'],
  ['debug: { msg: "{{ item }}" }, with_inventory_hostnames: "h*:!~h[12]$"', 'h3'],
  [
    `debug: { msg: "{{ double }} {{ lookup('template', 'own.j2', template_vars={'own': 4}) }} {{ double }}" }`,
    '2 4 8 2',
  ],
])('%s prints %s', async (task, text) => {
  expect((await run(task)).messages).toEqual([`h1: ${text}`])
})
