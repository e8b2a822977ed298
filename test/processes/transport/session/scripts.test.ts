import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { preludeBody } from '../../../../runner/transport/session/frame.js'
import { lockGuard, renderLock } from '../../../../runner/transport/session/host-lock.js'
import { killScript } from '../../../../runner/transport/session/kill.js'
import { renderScript } from '../../../../runner/transport/session/script.js'

const installed = spawnSync('shellcheck', ['--version']).status === 0
if (!installed) console.warn('skipped: shellcheck is not installed')

it.skipIf(!installed).each([
  ['the prelude', `tsplay_nonce=x\n${preludeBody}tsplay_begin 1\ntsplay_end 1 0\n`],
  [
    'the lock script',
    `tsplay_nonce=x\n${preludeBody}${renderLock({ run: '1-a', owner: 'x', waitSeconds: 0 })}${lockGuard}`,
  ],
  ['the kill script', renderScript(killScript({ parent: 2, child: 3 })).toString()],
])('%s passes shellcheck', (_, input) => {
  const { stdout } = spawnSync('shellcheck', ['-s', 'sh', '-f', 'gcc', '-'], { input, encoding: 'utf8' })
  expect(stdout).toBe('')
})
