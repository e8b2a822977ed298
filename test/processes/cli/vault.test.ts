import { chownSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { vaultCommand } from '../../../runner/cli/commands/vault.js'
import { decrypt } from '../../../runner/secrets/vault/cipher.js'
import { readEnvelope } from '../../../runner/secrets/vault/envelope.js'
import { temporaryFolder } from '../../support/playbook.js'
import { startProgram } from '../../support/program.js'
import { vaultText } from '../../support/vault.js'

afterEach(() => void vi.unstubAllEnvs())

function project(files: Record<string, string> = {}) {
  const dir = temporaryFolder({
    dev: 'dev',
    prod: 'prod',
    clear: 'old',
    secret: vaultText('old', 'prod', 'prod'),
    ...files,
  })
  vi.stubEnv('EDITOR', 'sed -i s/old/new/')
  const text = (name: string) => readFileSync(join(dir, name), 'utf8')
  async function vault(line: string, ...answers: string[]): Promise<string> {
    const output: string[] = []
    const stdout = { write: (part: string) => output.push(part) }
    const argv = line.replace(/\+(\w+)/g, `--vault-id $1@${dir}/$1`).split(' ')
    await vaultCommand(argv, { stdout, stderr: stdout, cwd: dir, ask: async () => answers.shift()! })
    return output.join('')
  }
  return {
    dir,
    vault,
    text,
    open: (name: string, password: string) => String(decrypt(readEnvelope(text(name)), password)),
  }
}

it('keeps the password, label and owner of an edited file', async () => {
  const { dir, vault, text, open } = project()
  const uid = process.getuid!() || 1234
  chownSync(join(dir, 'secret'), uid, -1)
  await vault('edit secret +dev +prod')
  expect([open('secret', 'prod'), readEnvelope(text('secret')).id]).toEqual(['new', 'prod'])
  expect(statSync(join(dir, 'secret')).uid).toBe(uid)
})

it.each([
  ['encrypt clear +dev +prod', [], /--encrypt-vault-id/],
  ['encrypt clear', [''], /password is empty/],
  ['encrypt clear', ['a', 'b'], /do not match/],
  ['encrypt clear secret +dev', [], /encrypted already/],
  ['rekey secret +prod', ['a', 'b'], /do not match/],
  ['rekey secret clear +prod', ['a', 'a'], /not encrypted/],
  ['edit secret +prod --new-vault-id prompt', [], /no effect/],
])('rejects %s with the answers %j, and changes nothing', async (line, answers, message) => {
  const { vault, text, open } = project()
  await expect(vault(line, ...answers)).rejects.toThrow(message)
  expect([text('clear'), open('secret', 'prod')]).toEqual(['old', 'old'])
})

it('rekey follows a symlink, and prefers the typed password to ANSIBLE_VAULT_PASSWORD_FILE', async () => {
  const { dir, vault, open } = project()
  symlinkSync('clear', join(dir, 'link'))
  await vault('encrypt link +dev +prod --encrypt-vault-id prod')
  vi.stubEnv('ANSIBLE_VAULT_PASSWORD_FILE', join(dir, 'prod'))
  await vault('rekey link', 'typed', 'typed')
  expect([lstatSync(join(dir, 'link')).isSymbolicLink(), open('clear', 'typed')]).toEqual([true, 'old'])
})

it('uses ansible.cfg, and reads a file with a byte order mark', async () => {
  const { vault } = project({
    'ansible.cfg': '[defaults]\nvault_password_file = dev',
    bom: `\uFEFF${vaultText('x', 'dev')}`,
  })
  expect(await vault('view bom')).toBe('x')
})

it.each(['INT', 'TERM', 'HUP'])('deletes the plaintext file on SIG%s', async (signal) => {
  const { dir } = project({ editor: `kill -${signal} $PPID; exec sleep 20` })
  const env = { ...process.env, TMPDIR: temporaryFolder(), EDITOR: 'sh editor' }
  const { ended } = await startProgram(['vault', 'edit', 'secret', '--vault-id', 'prod'], { cwd: dir, env })
  expect(await ended).toBe(130)
  expect(readdirSync(env.TMPDIR).filter((name) => name.includes('vault'))).toEqual([])
})
