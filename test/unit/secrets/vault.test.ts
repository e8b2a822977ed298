import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { vaultCommand } from '../../../runner/cli/commands/vault.js'
import { Secret } from '../../../runner/secrets/secret.js'
import { decrypt, encrypt } from '../../../runner/secrets/vault/cipher.js'
import { readEnvelope, writeEnvelope } from '../../../runner/secrets/vault/envelope.js'
import { Keyring } from '../../../runner/secrets/vault/keyring.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { runs } from '../../support/properties.js'
import { vaultText } from '../../support/vault.js'

/** Written by ansible-vault of ansible-core 2.19 with the password `open sesame`. */
const recorded = `$ANSIBLE_VAULT;1.2;AES256;prod
35663561323536313630646332666338643634336337653532306538643164663739623138323334
6135393163666638656263363366353261643330666635350a346466346161666661353730343662
37633535343734393738643165303931323162366365313531363539626362613737396135326639
6362633134303135390a313865383466663061376265383633646231393735386334666265333461
30613163366335386236356335346366356630373434643066333864356261633433
`

const key = (password: string, id?: string) => ({ id, password: new Secret(password) })

describe('the ansible-vault format', () => {
  it('decrypts the output of ansible-vault, and reproduces it with the same salt', () => {
    const envelope = readEnvelope(recorded)
    const content = decrypt(envelope, 'open sesame')!
    expect(content.toString()).toBe('tok-abcdef-123456')
    expect(writeEnvelope(encrypt(content, 'open sesame', envelope.id, envelope.salt))).toBe(recorded)
  })

  it('round-trips arbitrary content', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 70 }), (bytes) => {
        const text = writeEnvelope(encrypt(Buffer.from(bytes), 'x', undefined))
        expect(decrypt(readEnvelope(text), 'x')).toEqual(Buffer.from(bytes))
      }),
      { numRuns: runs(20) },
    )
  })

  it.each([
    ['$ANSIBLE_VAULT;1.0;AES\n00\n', /not a vault format/],
    ['$ANSIBLE_VAULT;1.1;AES256\n0x\n', /damaged/],
    ['$ANSIBLE_VAULT;1.1;AES256\n00\n', /damaged/],
  ])('rejects %j', (text, message) => {
    expect(() => readEnvelope(text)).toThrow(message)
  })

  it('tries the password with the label first, then the others', () => {
    expect(new Keyring([key('wrong', 'prod'), key('open sesame')]).open(recorded).toString()).toMatch(/^tok/)
    expect(() => new Keyring([key('wrong')]).open(recorded)).toThrow(/none of the vault passwords decrypts/)
    expect(() => new Keyring([]).open(recorded)).toThrow(/no vault password is given/)
  })
})

const indented = recorded.trimEnd().replace(/^/gm, '        ')
const files = {
  pw: 'open sesame\n',
  'group_vars/web.yml': `token: !vault |\n${indented}\nunused: !vault |\n        $ANSIBLE_VAULT;1.1;AES256\n        00\nraw: !unsafe "{{ not.a.template }}"\n`,
}
const playbook =
  '- hosts: web\n  gather_facts: false\n  tasks:\n    - debug: { msg: "{{ token }} {{ raw }}" }\n    - assert: { that: token == "tok-abcdef-123456" }\n'

describe('a run', () => {
  it('decrypts values lazily, and masks them in the output', async () => {
    const dir = temporaryFolder(files)
    const ran = await play(playbook, { dir, args: ['--vault-password-file', join(dir, 'pw')] })
    expect(ran).toMatchObject({ exitCode: 0, messages: ['h1: *** {{ not.a.template }}'] })
    expect(ran.stdout).not.toContain('tok-abcdef')
  })

  it('masks the long numbers of an encrypted file, but not its ports', async () => {
    const dir = temporaryFolder({ pw: 'pw', 'group_vars/web.yml': vaultText('pin: 123456\nport: 30443\n') })
    const tasks = '[{ debug: { msg: "{{ pin }} {{ port }}" } }, { debug: { var: pin } }]'
    const { messages, stdout } = await play(`- { hosts: web, gather_facts: false, tasks: ${tasks} }`, {
      dir,
      args: ['--vault-password-file', join(dir, 'pw')],
    })
    expect(messages[0]).toBe('h1: *** 30443')
    expect(stdout).not.toContain('123456')
  })

  it('reports a missing vault password', async () => {
    const ran = await play(playbook, { files })
    expect(ran.exitCode).toBe(2)
    expect(JSON.stringify(ran.events)).toContain('no vault password is given')
  })
})

it('tsplay vault encrypts, views, rekeys and decrypts a file', async () => {
  const dir = temporaryFolder({ pw: 'one\n', pw2: 'two\n', 'a.yml': 'a: 1\n' })
  let output = ''
  const vault = (...argv: string[]) => {
    output = ''
    const stdout = {
      write(text: string) {
        output += text
      },
    }
    const ask = () => Promise.reject(new Error('nobody is asked'))
    return vaultCommand(argv, { stdout, stderr: stdout, cwd: dir, ask })
  }
  const first = ['--vault-id', `prod@${join(dir, 'pw')}`]
  const second = ['--vault-password-file', join(dir, 'pw2')]
  await vault('encrypt', 'a.yml', ...first)
  await vault('view', 'a.yml', ...first)
  expect(output).toBe('a: 1\n')
  await expect(vault('encrypt', 'a.yml', ...first)).rejects.toThrow(/encrypted already/)
  await vault('rekey', 'a.yml', ...first, '--new-vault-password-file', join(dir, 'pw2'))
  await expect(vault('view', 'a.yml', ...first)).rejects.toThrow(/none of the vault passwords decrypts/)
  await vault('decrypt', 'a.yml', ...second)
  await expect(vault('view', 'a.yml', ...second)).rejects.toThrow(/is not encrypted/)
  await vault('encrypt-string', 'x', '--name', 'n', ...second)
  expect(output).toMatch(/^n: !vault \|\n {10}\$ANSIBLE_VAULT;1\.1;AES256\n/)
})
