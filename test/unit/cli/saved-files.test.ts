import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readAnsibleSettings } from '../../../runner/app/options/ansible-settings.js'
import { readPasswords } from '../../../runner/app/passwords.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { temporaryFolder } from '../../support/playbook.js'

function optionsWith(config: string | Buffer) {
  const dir = temporaryFolder()
  writeFileSync(join(dir, 'ansible.cfg'), config)
  return parseOptions([], readAnsibleSettings({}, dir))
}

it('reads ansible.cfg with CR line endings, and comments after numbers and booleans', () => {
  expect(
    optionsWith('[defaults]\rforks = 7  # note\r[privilege_escalation]\rbecome = True # note\r'),
  ).toMatchObject({ forks: 7, become: true })
})

it.each(['\uFEFF', ''])('rejects ansible.cfg in UTF-16', (bom) => {
  expect(() => optionsWith(Buffer.from(`${bom}[defaults]\n`, 'utf16le'))).toThrow(/not UTF-8/)
})

it('reports the line of an invalid setting', () => {
  expect(() => optionsWith('[defaults]\nforks = many\n')).toThrow(/ansible\.cfg:2/)
})

it('drops the byte order mark of a password file', async () => {
  const options = parseOptions([
    '--become-password-file',
    join(temporaryFolder({ pw: '\uFEFFword\n' }), 'pw'),
  ])
  expect((await readPasswords(options, async () => '')).become?.reveal()).toBe('word')
})
