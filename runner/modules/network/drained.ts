import { isIPv4, isIPv6 } from 'node:net'
import { hexOf } from '../firewall/ufw/address.js'
import { ModuleFailure, type ProbeHost } from '../kit/module.js'
import { shellScript } from '../kit/script.js'

/** The TCP states and their codes in /proc/net/tcp (see include/net/tcp_states.h). */
const states = {
  ESTABLISHED: '01',
  SYN_SENT: '02',
  SYN_RECV: '03',
  FIN_WAIT1: '04',
  FIN_WAIT2: '05',
  TIME_WAIT: '06',
} as const

/** The state names, which are the same as in Ansible. */
export const connectionStates = Object.keys(states) as (keyof typeof states)[]

const ipv4MappedPrefix = '00000000000000000000FFFF'

/**
 * Returns globs that match an address in /proc/net/tcp and tcp6, which print it as 32-bit words in host byte order. An IPv4
 * address may also appear in tcp6 as a mapped address. `0.0.0.0` and `::` match every address of their family.
 */
export function addressesInProc(address: string, littleEndian: boolean): string[] {
  const isWildcard = /^[0.:]+$/.test(address)
  const words = (hex: string) =>
    hex
      .match(/.{8}/g)!
      .map((word) => (littleEndian ? word.match(/../g)!.reverse().join('') : word))
      .join('')
  if (isIPv4(address)) {
    const ipv4Pattern = isWildcard ? '????????' : words(hexOf(address).toUpperCase())
    return [ipv4Pattern, words(ipv4MappedPrefix) + ipv4Pattern]
  }
  if (!isIPv6(address)) throw new ModuleFailure(`not an address: ${address}`)
  return [isWildcard ? '?'.repeat(32) : words(hexOf(address).toUpperCase())]
}

/** The variables that the `drained` shell function reads. */
export interface DrainVars {
  /** Newline-separated address globs, for little-endian and big-endian hosts. */
  readonly localLittle: string
  readonly localBig: string
  readonly remoteLittle: string
  readonly remoteBig: string
  /** Space-separated state codes. */
  readonly states: string
}

/**
 * `drained` returns 0 if `$port` has no matching connections, and fails if the kernel has no connection table. It reads the table
 * in one go, because bash reads files piecemeal and seeks back, which misses entries while connections come and go.
 */
export const drainedFunction = `drained() {
  case $(printf '\\001\\000' | od -An -tu2) in
    *256*) dr_local=$local_big dr_remote=$remote_big ;;
    *) dr_local=$local_little dr_remote=$remote_little ;;
  esac
  [ -r /proc/net/tcp ] || { echo 'this host does not tell its connections: there is no /proc/net/tcp' >&2; exit 1; }
  dr_port=$(printf '%04X' "$port")
  set -f
  for dr_file in /proc/net/tcp /proc/net/tcp6; do
    [ -r "$dr_file" ] || continue
    dr_table=$(cat "$dr_file") || exit 1
    while read -r _ dr_from dr_to dr_state _; do
      [ "\${dr_from##*:}" = "$dr_port" ] || continue
      case " $states " in *" $dr_state "*) ;; *) continue ;; esac
      dr_in "\${dr_to%:*}" "$dr_remote" && continue
      dr_in "\${dr_from%:*}" "$dr_local" && return 1
    done <<END
$dr_table
END
  done
  return 0
}
dr_in() {
  for dr_glob in $2; do
    # shellcheck disable=SC2254 # glob matching is intended
    case $1 in $dr_glob) return 0 ;; esac
  done
  return 1
}
`

const resolveScript = shellScript(
  'resolve-names',
  'probe',
  ['names'],
  `command -v getent >/dev/null 2>&1 || { echo 'getent is not installed on this host: use addresses instead of names' >&2; exit 1; }
printf '%s\n' "$names" | while IFS= read -r name; do
  found=$(getent ahosts "$name") || { printf '%s\n' "no address of $name is known" >&2; exit 1; }
  printf '%s\n' "$found"
done`,
)

const isAddress = (name: string) => isIPv4(name) || isIPv6(name)
const builtinAddresses: Readonly<Record<string, readonly string[]>> = { localhost: ['127.0.0.1', '::1'] }

/** Resolves names on the host, in a separate round trip. Literal addresses need no lookup. */
async function addressesOf(host: ProbeHost, names: readonly string[]): Promise<string[]> {
  const given = names.flatMap((name) => builtinAddresses[name] ?? (isAddress(name) ? [name] : []))
  const unresolved = names.filter((name) => !isAddress(name) && !builtinAddresses[name])
  if (unresolved.length === 0) return given
  const { stdout } = await host.query(resolveScript({ names: unresolved.join('\n') }))
  const found = stdout
    .toString()
    .split('\n')
    .map((line) => line.split(' ')[0]!)
  return [...new Set([...given, ...found.filter(isAddress)])]
}

/** @throws ModuleFailure if the host cannot resolve a name */
export async function resolveDrainVars(
  host: ProbeHost,
  args: {
    readonly host: string
    readonly exclude_hosts: readonly string[]
    readonly active_connection_states: readonly (keyof typeof states)[]
  },
): Promise<DrainVars> {
  const local = await addressesOf(host, [args.host])
  const remote = await addressesOf(host, args.exclude_hosts)
  const lines = (list: readonly string[], little: boolean) =>
    list.flatMap((address) => addressesInProc(address, little)).join('\n')
  return {
    localLittle: lines(local, true),
    localBig: lines(local, false),
    remoteLittle: lines(remote, true),
    remoteBig: lines(remote, false),
    states: args.active_connection_states.map((state) => states[state]).join(' '),
  }
}
