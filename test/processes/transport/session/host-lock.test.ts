import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { checkLock, type HostLock } from '../../../../runner/transport/session/host-lock.js'
import { lockHolderFunctions } from '../../../../runner/transport/session/lock-holder.js'
import type { Session } from '../../../../runner/transport/session/session.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { eventually, openShell, shells } from '../../../support/shells.js'

const hasFlock = spawnSync('sh', ['-c', 'command -v flock']).status === 0
if (!hasFlock) console.warn('skipped: flock is not installed')

describe.skipIf(!hasFlock).each(shells().map((shell) => ({ name: shell.join(' '), shell })))(
  'the host lock in $name',
  ({ shell }) => {
    const lock = (folder: string, run: string, waitSeconds = 0): HostLock => ({
      run,
      owner: `é's ${run}`,
      waitSeconds,
      folder,
    })
    const open = (hostLock: HostLock, onLockUnavailable?: (why: string) => void): Session => {
      const session = openShell(shell, { lock: hostLock, onLockUnavailable: onLockUnavailable })
      onTestFinished(() => session.close())
      return session
    }
    /** Runs an exclusive script and returns its stdout, or the lock error if it was refused. */
    const runExclusive = async (
      session: Session,
      hostLock: HostLock,
      body = 'echo done',
    ): Promise<string> => {
      const outcome = await session.run({ body, exclusive: true })
      if (outcome.kind !== 'exited') throw new Error(`expected an exit, got ${JSON.stringify(outcome)}`)
      try {
        checkLock(outcome, hostLock)
      } catch (error) {
        return (error as Error).message
      }
      return outcome.stdout.toString()
    }

    it('is held from the first exclusive script until the shell exits, and names its holder', async () => {
      const folder = temporaryFolder()
      const [first, second] = [lock(folder, '1-a'), lock(folder, '2-b')]
      const [holder, other] = [open(first), open(second)]
      expect(await runExclusive(holder, first, 'sleep 60 >/dev/null 2>&1 & echo $!')).toMatch(/^\d+\n$/)
      expect(await runExclusive(other, second)).toBe("the host is locked by another run: é's 1-a")
      expect(await runExclusive(other, second)).toBe("the host is locked by another run: é's 1-a")
      expect(await other.run({ body: 'exit 3' })).toMatchObject({ kind: 'exited', code: 3 })
      // The background process that the script left running must not keep the lock.
      await holder.close()
      expect(await runExclusive(open(second), second)).toBe('done\n')
      expect(readFileSync(`${folder}/.tsplay.lock`, 'utf8')).toMatch(
        /^2-b é's 2-b\n[0-9a-f]{16} \d+ 0 \d+\n$/,
      )
    })

    it('is shared by all shells of a run', async () => {
      const hostLock = lock(temporaryFolder(), '1-a')
      expect(await runExclusive(open(hostLock), hostLock)).toBe('done\n')
      expect(await runExclusive(open(hostLock), hostLock)).toBe('done\n')
    })

    it('blocks a run until it is released if that run is older or has a wait timeout', async () => {
      const folder = temporaryFolder()
      const [held, older, lockWithTimeout] = [
        lock(folder, '5-a'),
        lock(folder, '4-b'),
        lock(folder, '6-c', 60),
      ]
      const holder = open(held)
      await runExclusive(holder, held)
      const ran: string[] = []
      const waiting = [older, lockWithTimeout].map(async (hostLock) => {
        const session = open(hostLock)
        ran.push(await runExclusive(session, hostLock))
        await session.close()
      })
      // By the time this third run has given up, both waiting runs have tried the lock at least once.
      await runExclusive(open(lock(folder, '7-d')), lock(folder, '7-d'))
      expect(ran).toEqual([])
      await holder.close()
      await Promise.all(waiting)
      expect(ran).toEqual(['done\n', 'done\n'])
    })

    it('stops waiting when the run is aborted', async () => {
      const folder = temporaryFolder()
      const [held, lockWithTimeout] = [lock(folder, '1-a'), lock(folder, '2-b', 600)]
      await runExclusive(open(held), held)
      const abort = new AbortController()
      const waiting = open(lockWithTimeout).run({ body: 'true', exclusive: true }, { signal: abort.signal })
      await setTimeout(500)
      abort.abort()
      const timedOut = setTimeout(10_000, 'still waits', { ref: false })
      expect(await Promise.race([waiting, timedOut])).toEqual({ kind: 'aborted' })
    })

    it('is skipped with one warning per shell if the lock file cannot be created', async () => {
      const warnings: string[] = []
      const warn = (why: string): number => warnings.push(why)
      const hostLock = lock('/nonexistent', '1-a')
      const unlockedSession = open(hostLock, warn)
      expect(await runExclusive(unlockedSession, hostLock)).toBe('done\n')
      expect(await runExclusive(unlockedSession, hostLock)).toBe('done\n')
      const locked = lock(temporaryFolder(), '1-a')
      expect(await runExclusive(open(locked, warn), locked)).toBe('done\n')
      expect(warnings).toEqual([expect.stringContaining('/run/user/UID')])
    })

    it('is not acquired for read-only scripts', async () => {
      const folder = temporaryFolder()
      const readOnlySession = open(lock(folder, '1-a'))
      await readOnlySession.run({ body: 'true' })
      expect(() => readFileSync(`${folder}/.tsplay.lock`)).toThrow('ENOENT')
      await eventually(() => readOnlySession.idle)
    })
  },
)

it.each([
  { user: 0, place: '/run' },
  { user: 4711, place: '/tmp/.tsplay-4711' },
  { user: 4711, hasOwn: false, place: '/run/user/4711' },
  { user: 0, TSPLAY_LOCK_DIR: '/elsewhere', place: '/elsewhere' },
])(
  'the lock directory is private to the user: %j',
  ({ user, place, hasOwn = true, TSPLAY_LOCK_DIR = '' }) => {
    const host = `id() { echo ${user}; }\nfind() { [ ${hasOwn} = false ] || echo "$1"; }\n`
    const script = `${host}${lockHolderFunctions}tsplay_folder=\ntsplay_place\nprintf %s "$tsplay_folder"`
    const { stdout } = spawnSync('sh', ['-c', script], {
      encoding: 'utf8',
      env: { ...process.env, TSPLAY_LOCK_DIR, XDG_RUNTIME_DIR: '' },
    })
    expect(stdout).toBe(place)
  },
)
