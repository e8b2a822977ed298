import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, it } from 'vitest'
import { eventually, exited, openShell, shells } from '../../../support/shells.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-session-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const isAlive = (pid: number): boolean => {
  try {
    return !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
  } catch {
    return false
  }
}

describe.concurrent.each(shells().map((shell) => ({ name: shell.join(' '), shell })))(
  'killing scripts in a persistent $name',
  ({ shell }) => {
    it.concurrent.for([
      { kernel: 'that tells children', ofKill: (body: string) => body },
      { kernel: 'that does not', ofKill: (body: string) => body.replaceAll('/children"', '/none"') },
    ])(
      'kills the whole process tree on timeout, under a kernel $kernel',
      async ({ kernel, ofKill }, { expect }) => {
        const session = openShell(shell, {}, ofKill)
        const file = join(folder, `tree-${shell[0]}-${kernel.length}`)
        const body =
          'trap "" TERM; sh -c "sleep 60 & echo \\$! >\\"\\$0\\"; wait" "$file" & echo partly; wait; echo never'
        // The timeout must be long enough for all processes to start, even on a busy machine.
        const outcome = await session.run({ body, vars: { file }, timeoutMs: 2000 })
        expect(outcome).toMatchObject({ kind: 'timedOut', afterMs: 2000 })
        expect('stdout' in outcome && outcome.stdout.toString()).toBe('partly\n')
        expect(isAlive(Number(readFileSync(file, 'utf8')))).toBe(false)
        expect((await exited(session, 'echo on')).stdout).toBe('on\n')
        await session.close()
      },
    )

    it.concurrent('lets a killed script run its traps', async ({ expect }) => {
      const session = openShell(shell)
      const file = join(folder, `trap-${shell[0]}`)
      const body = 'trap \'rm -f "$file"; exit 1\' TERM EXIT; : >"$file"; while :; do sleep 5; done'
      await session.run({ body, vars: { file }, timeoutMs: 300 })
      expect(existsSync(file)).toBe(false)
      await session.close()
    })

    it.concurrent('kills the running script on abort and never starts the queued ones', async ({
      expect,
    }) => {
      const session = openShell(shell)
      const file = join(folder, `abort-${shell[0]}`)
      const controller = new AbortController()
      const { signal } = controller
      const runs = [
        'echo $PPID >"$file"; exec sleep 60',
        'echo second >>"$file"',
        'echo third >>"$file"',
      ].map((body) => session.run({ body, vars: { file } }, { signal }))
      await eventually(() => existsSync(file) && readFileSync(file, 'utf8') !== '')
      controller.abort()
      expect((await Promise.all(runs)).map(({ kind }) => kind)).toEqual(['aborted', 'aborted', 'aborted'])
      expect(readFileSync(file, 'utf8')).not.toMatch(/second|third/)
      expect(session.alive).toBe(false)
      await session.close()
    })

    it.concurrent('aborts one script and runs the next', async ({ expect }) => {
      const session = openShell(shell)
      const controller = new AbortController()
      const slow = session.run({ body: 'sleep 60' }, { signal: controller.signal })
      const next = exited(session, 'echo next')
      setTimeout(() => controller.abort(), 100)
      expect((await slow).kind).toBe('aborted')
      expect((await next).stdout).toBe('next\n')
      await session.close()
    })

    it.concurrent('reports a killed shell as signalled, and its queued scripts as not started', async ({
      expect,
    }) => {
      const session = openShell(shell)
      const [killed, waiting] = await Promise.all([
        session.run({ body: 'echo before; kill -9 $$; sleep 0.1', timeoutMs: 4000 }),
        session.run({ body: 'echo never' }),
      ])
      expect(killed).toMatchObject({ kind: 'signalled', signal: 'SIGKILL' })
      expect(waiting).toEqual({ kind: 'notStarted' })
      expect(await session.run({ body: 'true' })).toEqual({ kind: 'notStarted' })
      await session.close()
    })
  },
)
