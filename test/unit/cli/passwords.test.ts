import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readPasswords } from '../../../runner/app/passwords.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { Interrupted } from '../../../runner/errors.js'
import { exitCodes } from '../../../runner/exit-codes.js'
import { temporaryFolder } from '../../support/playbook.js'

/** Reads the passwords with scripted answers. Returns them along with the prompts that were shown. */
async function readWithAnswers(argv: readonly string[], answers: readonly string[] = []) {
  const asked: string[] = []
  const passwords = await readPasswords(parseOptions(argv), async (question) => {
    const answer = answers[asked.push(question) - 1]
    if (answer === undefined) throw new Error('there is no terminal to ask on')
    return answer
  })
  return { connection: passwords.connection?.reveal(), become: passwords.become?.reveal(), asked }
}

describe('passwords', () => {
  it('are prompted for in order, and the become password defaults to the SSH password', async () => {
    expect(await readWithAnswers(['-k', '-K'], ['one', ''])).toEqual({
      connection: 'one',
      become: 'one',
      asked: ['SSH password', 'BECOME password [the SSH password]'],
    })
    expect(await readWithAnswers(['-k', '-K'], ['one', 'two'])).toMatchObject({
      connection: 'one',
      become: 'two',
    })
    expect(await readWithAnswers(['-K'], ['two'])).toEqual({ become: 'two', asked: ['BECOME password'] })
    expect(await readWithAnswers(['-k'], ['one'])).toEqual({ connection: 'one', asked: ['SSH password'] })
    expect(await readWithAnswers([])).toEqual({ asked: [] })
  })

  it('are read from the first line of a file', async () => {
    const file = join(temporaryFolder({ word: ' a b \r\nmore\n' }), 'word')
    expect(await readWithAnswers(['--conn-pass-file', file])).toMatchObject({ connection: ' a b ' })
    expect(await readWithAnswers(['--become-password-file', file])).toMatchObject({ become: ' a b ' })
    writeFileSync(file, '\nlater\n')
    await expect(readWithAnswers(['--become-password-file', file])).rejects.toThrow('the first line of')
    await expect(readWithAnswers(['--connection-password-file', `${file}.no`])).rejects.toThrow(
      'cannot be read (ENOENT)',
    )
  })

  it('abort the run if there is no terminal or the user presses Ctrl-C', async () => {
    await expect(readWithAnswers(['-k'])).rejects.toThrow(
      /--ask-pass: there is no terminal[\s\S]*--connection-password-file/,
    )
    const broken = readPasswords(parseOptions(['-K']), () => Promise.reject(new Interrupted()))
    await expect(broken).rejects.toMatchObject({ exitCode: exitCodes.interrupted })
  })
})
