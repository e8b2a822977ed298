import { ModuleFailure, type ProbeHost } from './module.js'
import { shellScript } from './script.js'

/** The arguments that name files on the host. `src` is handled separately, because it may be on the controller. */
const hostPaths = new Set(['path', 'dest', 'creates', 'removes', 'chdir', 'paths', 'file', 'shell'])

/** Returns the user in a leading `~user`. Scripts expand `~/` themselves, except in `shell`, for which this returns ''. */
function homeUser(key: string, value: unknown): string | undefined {
  const user = typeof value === 'string' ? /^~([\w.][\w.-]*|)(?=\/|$)/.exec(value)?.[1] : undefined
  return user === '' && key !== 'shell' ? undefined : user
}

/** Caches argument objects without `~user` paths. Arguments without templates are the same object for all hosts. */
const withoutHomes = new WeakSet<object>()

const homeScript = shellScript(
  'find-home',
  'probe',
  ['user'],
  `[ -n "$user" ] || { printf '%s' "$HOME"; exit; }
if command -v getent >/dev/null 2>&1; then
  entry=$(getent passwd -- "$user") || [ $? -eq 2 ] || exit 1
else
  entry=$(awk -F: -v name="$user" '$1 == name' /etc/passwd) || exit 1
fi
printf '%s' "$entry" | cut -d: -f6`,
)

/**
 * Expands a leading `~user/` in path arguments to that user's home directory on the host.
 * @param homes the host's cache of home directories, so that each user is looked up only once
 * @throws ModuleFailure if the user does not exist
 */
export async function expandHomes(
  args: unknown,
  host: ProbeHost,
  homes: Map<string, Promise<string>>,
): Promise<unknown> {
  if (typeof args !== 'object' || args === null || withoutHomes.has(args)) return args
  const given = args as Readonly<Record<string, unknown>>
  const isPath = (key: string) =>
    hostPaths.has(key) || (key === 'src' && (given.remote_src === true || typeof given.state === 'string'))
  const expand = async (key: string, value: unknown): Promise<unknown> => {
    if (Array.isArray(value)) return Promise.all(value.map((each) => expand(key, each)))
    const user = homeUser(key, value)
    if (user === undefined) return value
    const home = homes.get(user) ?? homeOf(user, host)
    // Do not cache the current user's home, because it depends on `become`.
    if (user !== '') homes.set(user, home)
    home.catch(() => homes.delete(user))
    return (await home) + (value as string).slice(user.length + 1)
  }
  const entries = Object.entries(given)
  const needsExpansion = ([key, value]: [string, unknown]) =>
    isPath(key) && [value].flat().some((each) => homeUser(key, each) !== undefined)
  if (!entries.some(needsExpansion)) {
    withoutHomes.add(args)
    return args
  }
  return Object.fromEntries(
    await Promise.all(
      entries.map(async ([key, value]) => [key, isPath(key) ? await expand(key, value) : value] as const),
    ),
  )
}

async function homeOf(user: string, host: ProbeHost): Promise<string> {
  const { stdout } = await host.query(homeScript({ user }))
  const home = stdout.toString('utf8').trimEnd()
  if (home !== '') return home
  throw new ModuleFailure(`~${user}: the host has no user ${user}`, {
    missing: `user:${user}`,
  })
}
