import type { ProbeHost, Resource } from '../../kit/module.js'
import { outputLines } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'

// Numeric IDs are skipped, because they are valid without an account.
const script = shellScript(
  'missing-owners',
  'probe',
  ['users', 'groups'],
  `known() {
  if command -v getent >/dev/null 2>&1; then getent "$1" -- "$2" >/dev/null
  else awk -F: -v name="$2" '$1 == name { found = 1 } END { exit !found }' "/etc/$1"
  fi
}
look() {
  printf '%s\\n' "$3" | while IFS= read -r one; do
    case $one in *[!0-9]*) known "$1" "$one" || printf '%s:%s\\n' "$2" "$one" ;; esac
  done
}
look passwd user "$users"
look group group "$groups"
exit 0`,
)

/** Returns the users and groups that do not exist on the host. Skips the round trip if both lists are empty. */
export async function missingAccounts(
  host: ProbeHost,
  users: readonly string[],
  groups: readonly string[],
): Promise<Resource[]> {
  if (users.length + groups.length === 0) return []
  const { stdout } = await host.query(script({ users: users.join('\n'), groups: groups.join('\n') }))
  return outputLines(stdout)
}

const takenScript = shellScript(
  'taken-ids',
  'probe',
  ['name', 'uid', 'gid'],
  `taken() {
  if command -v getent >/dev/null 2>&1; then getent "$1" -- "$2"
  else awk -F: -v id="$2" '$3 == id' "/etc/$1"
  fi | awk -F: -v name="$name" '$1 != name { found = 1 } END { exit !found }'
}
if [ -n "$uid" ] && taken passwd "$uid"; then printf 'uid:%s\\n' "$uid"; fi
if [ -n "$gid" ] && taken group "$gid"; then printf 'gid:%s\\n' "$gid"; fi
exit 0`,
)

/** Returns the requested UID or GID if another account or group already uses it. */
export async function takenIds(
  host: ProbeHost,
  {
    name,
    uid = '',
    gid = '',
  }: { readonly name: string; readonly uid?: number | ''; readonly gid?: number | '' },
): Promise<Resource[]> {
  if (uid === '' && gid === '') return []
  const { stdout } = await host.query(takenScript({ name, uid: `${uid}`, gid: `${gid}` }))
  return outputLines(stdout)
}

/** Returns the requested owner and group if they do not exist on the host. Implements `findMissing` for file modules. */
export function missingOwners(
  host: ProbeHost,
  { owner, group }: { readonly owner?: string | undefined; readonly group?: string | undefined },
): Promise<Resource[]> {
  return missingAccounts(host, owner === undefined ? [] : [owner], group === undefined ? [] : [group])
}
