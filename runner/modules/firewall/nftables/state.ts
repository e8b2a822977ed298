import { findPath } from '../../files/lib/fragments.js'
import type { ProbeHost } from '../../kit/module.js'
import { shellScript } from '../../kit/script.js'
import { type NftRule, readTable } from './table.js'

/** The state of the managed table on the host. */
export interface NftState {
  readonly installed: boolean
  /** The distribution's configuration file that is loaded at boot, or '' if there is none. */
  readonly conf: string
  /** Whether `conf` includes the table file. */
  readonly included: boolean
  /** The state of the nftables service, as printed by `systemctl is-active`. */
  readonly service: string
  /** The content of the table file, or undefined if it does not exist. `savedRules` lists its rules. */
  readonly file: string | undefined
  readonly savedRules: readonly NftRule[]
  /** The names (see `namesOf`) of the rules loaded in the kernel, or undefined if the table does not exist. */
  readonly loaded: readonly string[] | undefined
}

const script = shellScript(
  'probe-nftables',
  'probe',
  ['table', 'dest', 'root'],
  `${findPath}PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
command -v nft >/dev/null 2>&1 || { echo absent; exit 0; }
echo there
for conf in nftables.conf sysconfig/nftables.conf nftables.nft; do
  if [ -e "$root/$conf" ]; then
    echo "conf $root/$conf"
    sed -n 's/^[[:space:]]*include[[:space:]]*/include /p' "$root/$conf" || exit 1
    break
  fi
done
if command -v systemctl >/dev/null 2>&1; then echo "service $(systemctl is-active nftables 2>/dev/null)"; fi
if listed=$(nft -s list table inet "$table" 2>&1); then
  printf '== kernel\\n%s\\n' "$listed"
else
  case $listed in
    *'No such file or directory'*) ;;
    *) printf '%s\\n' "$listed" >&2; exit 1 ;;
  esac
fi
if fs_find "$dest"; then
  echo '== file'
  cat <"$dest" || exit 1
fi`,
)

/** Probes the table in one round trip. `root` is the configuration directory. */
export async function probeNftables(
  host: ProbeHost,
  request: { readonly table: string; readonly dest: string },
  root = '/etc',
): Promise<NftState> {
  const { stdout } = await host.query(script({ ...request, root }))
  return readNftables(stdout.toString('utf8'), request.dest)
}

/** Parses the output of the probe script. */
export function readNftables(text: string, dest: string): NftState {
  const [rest = '', file] = split(text, '== file\n')
  const [head = '', kernel] = split(rest, '== kernel\n')
  const lines = head.split('\n')
  const value = (key: string) => lines.find((line) => line.startsWith(`${key} `))?.slice(key.length + 1)
  const includeTargets = new Set([dest, globFor(dest)])
  const includes = lines.flatMap((line) => /^include "?([^"]+?)"?\s*$/.exec(line)?.[1] ?? [])
  return {
    installed: lines[0] === 'there',
    conf: value('conf') ?? '',
    included: includes.some((path) => includeTargets.has(path)),
    service: value('service') ?? '',
    file,
    savedRules: readTable(file ?? ''),
    loaded: kernel === undefined ? undefined : namesOf(readTable(kernel)),
  }
}

/** Returns the include pattern. It is a glob because nft accepts a glob without matches, but fails on a missing file. */
export const globFor = (dest: string) => `${dest.slice(0, dest.lastIndexOf('/'))}/*.nft`

/** Returns each rule's chain and comment, grouped by chain. These names are used to compare the file with the kernel. */
export const namesOf = (rules: readonly NftRule[]) =>
  [...new Set(rules.map((rule) => rule.chain))]
    .sort()
    .flatMap((chain) =>
      rules.filter((rule) => rule.chain === chain).map(({ comment }) => `${chain} ${comment}`),
    )

function split(text: string, mark: string): [string, string | undefined] {
  const at = text.startsWith(mark) ? 0 : text.indexOf(`\n${mark}`) + 1
  if (at === 0 && !text.startsWith(mark)) return [text, undefined]
  return [text.slice(0, at), text.slice(at + mark.length)]
}
