import { chmodSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'
import { sopsText, vaultText } from '../../support/vault.js'

afterEach(() => void vi.unstubAllEnvs())

const secret = 'clear-token-123'
const site = (keywords = '') =>
  `- { hosts: web, gather_facts: false, tasks: [debug: { msg: "{{ token }} {{ token | length }}" }], ${keywords} }`

/** Creates a project with a stub of sops, which Debian does not package. */
function project(files: Record<string, string>, sops = `echo 'token: ${secret}'`) {
  const dir = temporaryFolder({ pw: 'pw', 'bin/sops': `#!/bin/sh\n${sops}\n`, ...files })
  chmodSync(join(dir, 'bin/sops'), 0o755)
  vi.stubEnv('PATH', `${dir}/bin:${process.env.PATH}`)
  return { dir, args: ['--vault-password-file', join(dir, 'pw')] }
}

describe.each([
  ['extra.yml', ''],
  ['group_vars/web.yml', 'pre_tasks: [meta: refresh_inventory]'],
  ['group_vars/all/secret.sops.yml', ''],
  ['host_vars/h1.sops.yaml', ''],
  ['v.yml', 'vars_files: [v.yml]'],
  ['h1.yml', 'vars_files: ["{{ inventory_hostname }}.yml"]'],
  ['v.yml', 'pre_tasks: [include_vars: v.yml]'],
  ['roles/r/vars/main.yml', 'roles: [r]'],
  ['roles/r/defaults/main.yml', 'roles: [r]'],
])('variables in %s %s', (path, keywords) => {
  function run(content: string | Buffer, sops?: string) {
    const { dir, args } = project({ [path]: '' }, sops)
    writeFileSync(join(dir, path), content)
    return play(site(keywords), {
      dir,
      args: path === 'extra.yml' ? [...args, '-e', `@${dir}/${path}`] : args,
    })
  }

  it.each([
    ['a vault file', vaultText(`token: ${secret}`)],
    ['a vault value', `token: !vault ${JSON.stringify(vaultText(secret))}`],
    ['a vault value in JSON', JSON.stringify({ token: { __ansible_vault: vaultText(secret) } })],
    ['a sops file', sopsText],
  ])('decrypts and hides %s', async (_, content) => {
    expect(await run(content)).toMatchObject({ exitCode: 0, messages: ['h1: *** 15'] })
  })

  it.each([
    ['no key for you', sopsText],
    ['no sops metadata', sopsText.split('\n')[0]!],
    ['none of the vault passwords', vaultText('token: x', 'other')],
    ['not UTF-8', Buffer.from('token: é', 'latin1')],
    ['not UTF-8', vaultText(Buffer.from('token: é', 'latin1'))],
  ])('fails with "%s"', async (cause, content) => {
    const ran = await run(content, 'echo no key for you >&2; exit 128')
    expect(ran.exitCode).not.toBe(0)
    expect(ran.stdout + ran.stderr).toContain(cause)
  })
})

it('reports that sops is not installed', async () => {
  vi.stubEnv('PATH', '/nonexistent')
  expect((await play(site(), { files: { 'inventory.yaml': sopsText } })).stderr).toContain(
    'sops is not in PATH',
  )
})

it('decrypts a vault value from an inventory program', async () => {
  const list = {
    web: { hosts: ['h1'], vars: { token: { __ansible_vault: vaultText(secret) } } },
    _meta: { hostvars: {} },
  }
  const { dir, args } = project({ program: `#!/bin/sh\nprintf %s '${JSON.stringify(list)}'` })
  chmodSync(join(dir, 'program'), 0o755)
  expect((await play(site(), { dir, args: [...args, '-i', join(dir, 'program')] })).messages).toEqual([
    'h1: *** 15',
  ])
})

it.each([
  [['-e', 'token: !unsafe a{{own}}'], 'a{{own}} 8'],
  [['-e', 'token=a', '-e', 'unused={{own}}'], 'a 1'],
  [['-e', 'token=a{{own}}', '--template-extra-vars'], 'a1 2'],
  [['-e', '{"token": "a<%= own %>"}', '--template-extra-vars'], 'a1 2'],
])('evaluates the extra variables %j to %j', async (args, value) => {
  expect((await play(site(), { args })).messages).toEqual([`h1: ${value}`])
})

it.each(['token=a{{own}}', 'token: [a, "<%= own %>"]'])(
  'refuses to use the template of -e %s',
  async (given) => {
    const ran = await play(site(), { args: ['-e', given] })
    expect([ran.exitCode, ran.messages]).toEqual([2, []])
    expect(ran.stdout).toContain('--template-extra-vars')
  },
)

it('gives no default for a template of -e', async () => {
  const tasks = `[{ debug: { msg: "{{ lookup('vars', 'to' ~ 'ken') | default('none') }}" } }]`
  const ran = await play(`- { hosts: all, gather_facts: false, tasks: ${tasks} }`, {
    args: ['-e', 'token={{a}}'],
  })
  expect([ran.exitCode, ran.messages]).toEqual([2, []])
})

it.each([
  ['a no-break space', 'a:\u00a01\nb: 2\n', 'no-break space'],
  ['a file that is too long', `all: &a ${'x'.repeat(20_000_000)}`, 'YAML may have 20 MB'],
])('explains the error for %s', async (_, text, message) => {
  expect((await play(site(), { files: { 'inventory.yaml': text } })).stderr).toContain(message)
})
