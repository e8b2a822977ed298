import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import '../../../../runner/modules/registry.js'
import { declaredScripts } from '../../../../runner/modules/kit/script.js'
import { renderFrame } from '../../../../runner/transport/session/frame.js'
import { sharedFunctions, splitBody } from '../../../../runner/transport/session/shared-functions.js'
import { exited, openShell, shells } from '../../../support/shells.js'

const greet = sharedFunctions('test_word=héllo\ntest_greet() {\n  echo "$test_word → $1"\n}\n')
const other = 'test_greet() {\n  echo other\n}\n'

it('sends a shared function exactly once, even after a rejected script', () => {
  const cache = { names: new Map(), functions: new Set<string>() }
  expect(() => renderFrame({ body: `${greet}\0` }, 1, cache)).toThrow('NUL')
  const frames = ['a', 'b'].map((word) => renderFrame({ body: `${greet}test_greet ${word}` }, 1, cache))
  expect(frames.map((frame) => frame.includes('test_greet()'))).toEqual([true, false])
})

it('rejects two different shared functions with the same name', () =>
  expect(() => sharedFunctions(other)).toThrow('named test_greet'))

it.each(shells().map((shell) => ({ shell })))(
  'a script can override a shared function without affecting other scripts in $shell',
  async ({ shell }) => {
    const session = openShell(shell)
    const bodies = [
      `${greet}test_greet a`,
      `${other}test_greet`,
      `${greet}test_greet b`,
      'echo "[$test_word]"',
    ]
    const results = await Promise.all(bodies.map((body) => exited(session, body))).finally(() =>
      session.close(),
    )
    expect(results.map(({ stdout }) => stdout)).toEqual(['héllo → a\n', 'other\n', 'héllo → b\n', '[]\n'])
  },
)

it('splits every module script into syntactically valid parts', () => {
  const parses = (input: string) => {
    const { status, stderr } = spawnSync('bash', ['-n'], { input, encoding: 'utf8' })
    return status === 0 && stderr === ''
  }
  const withSharedFunctions = declaredScripts().filter(
    ({ script }) => splitBody(script.body).functions.length > 0,
  )
  expect(withSharedFunctions.map(({ name }) => name)).toContain('write-file')
  for (const { name, script } of withSharedFunctions) {
    const { functions, rest } = splitBody(script.body)
    // If a function were inside quotes, a here-document or a conditional, the text before it would not parse.
    const before = functions.map((text) => script.body.slice(0, script.body.indexOf(text)))
    expect([rest, functions.join(''), ...before].every(parses), name).toBe(true)
  }
})
