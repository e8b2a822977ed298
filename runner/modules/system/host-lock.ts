import { z } from 'zod'
import { lockHolderFunctions, maxSilenceSeconds } from '../../transport/session/lock-holder.js'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  force: bool.default(false).describe('Release the lock even if its run may still be connected and working.'),
})

type Args = z.output<typeof args>

/** A lock that another run holds. */
interface HeldLock {
  readonly file: string
  readonly shell: string
  readonly owner: string
  /** The number of seconds since the holder's connection was last active, or undefined if unknown. */
  readonly silence: number | undefined
  readonly busy: boolean
}

/** Lists the held locks, except this run's own. For root, it includes the locks of all users. */
const findLocksScript = shellScript(
  'find-locks',
  'probe',
  [],
  `${lockHolderFunctions}if [ "$(id -u)" = 0 ]; then set -- /run/.tsplay.lock /run/user/*/.tsplay.lock /tmp/.tsplay-*/.tsplay.lock
else
  tsplay_folder=
  tsplay_place
  set -- "$tsplay_folder/.tsplay.lock"
fi
for file in "$@"; do
  if [ ! -f "$file" ] || [ -L "$file" ]; then continue; fi
  flock -n "$file" true && continue
  { IFS= read -r line && IFS= read -r holder; } <"$file" || continue
  shell=\${holder##* }
  [ "$shell" != "$$" ] || continue
  busy=no
  if tsplay_busy "$shell"; then busy=yes; fi
  printf '%s\\n' "$file" "$shell" "\${line#* }" "$(tsplay_silence "$shell")" "$busy"
done`,
)

const releaseLockScript = shellScript(
  'release-lock',
  'apply',
  ['shell', 'file', 'force'],
  `${lockHolderFunctions}if [ "$force" = yes ]; then
  [ "$(readlink "/proc/$shell/fd/9")" = "$file" ] && kill -KILL "$shell"
else tsplay_release "$shell" "$file" 0 0
fi
round=0
until flock -n "$file" true; do
  round=$((round + 1))
  if [ "$round" -gt 10 ]; then
    echo 'its last command still runs: the lock is released when that ends' >&2
    exit 1
  fi
  sleep 1
done`,
)

function parseLocks(text: string): HeldLock[] {
  const lines = text.split('\n').slice(0, -1)
  return Array.from({ length: lines.length / 5 }, (_, index) => {
    const [file, shell, owner, idleSeconds, busy] = lines.slice(index * 5) as [
      string,
      string,
      string,
      string,
      string,
    ]
    return {
      file,
      shell,
      owner,
      silence: idleSeconds === '' ? undefined : Number(idleSeconds),
      busy: busy === 'yes',
    }
  })
}

/** @throws ModuleFailure if the run that holds the lock may still be connected */
function assertStale({ owner, silence }: HeldLock): void {
  if (silence !== undefined && silence >= maxSilenceSeconds) return
  const reason = silence === undefined ? 'it may still be connected' : 'it is still connected'
  throw new ModuleFailure(
    `the lock is held by ${owner}: ${reason}`,
    {},
    'stop that run, or release the lock anyway with --force (force: true)',
  )
}

/** Releases a host's lock by terminating the shell that a dead run left behind. */
export const hostLock = defineModule({
  name: 'host_lock',
  doc: {
    summary: 'Release the lock that a dead run has left on a host',
    description:
      'A run locks each host that it changes. The lock ends with the connection of the run. After a network failure, the host may ' +
      'notice this up to two hours later. `tsplay unlock HOST` runs this module.',
    examples: ['- name: Release the lock of a dead run\n  become: true\n  host_lock:'],
  },
  args,
  ignoresLock: true,
  probe: async (host) => parseLocks((await host.query(findLocksScript({}))).stdout.toString('utf8')),
  diff({ force }: Args, locks: readonly HeldLock[]) {
    if (locks.length === 0) return undefined
    if (!force) for (const lock of locks) assertStale(lock)
    return { summary: locks.map(({ owner }) => `release the lock of ${owner}`), data: locks }
  },
  async apply(host, { force }, { data }) {
    for (const { file, shell } of data)
      await mustRun(host, releaseLockScript({ file, shell, force: force ? 'yes' : 'no' }), `release ${file}`)
    return {}
  },
  result: (_args, locks) => ({ owners: locks.map(({ owner }) => owner) }),
})
