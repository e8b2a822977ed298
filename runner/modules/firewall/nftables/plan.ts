import { deletion } from '../../../changes.js'
import { dropTempFiles, reportDiskFull } from '../../files/lib/temp-files.js'
import { type ApplyHost, type Change, ModuleFailure } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { globFor, type NftState, namesOf } from './state.js'
import { type NftRule, renderTable, withRule } from './table.js'

/** The desired state of one rule. */
export interface NftSpec {
  readonly wanted: NftRule
  readonly present: boolean
  readonly table: string
  readonly priority: number
  readonly dest: string
}

export interface NftChanges {
  /** The new content of the table file, or undefined to remove both the file and the table. */
  readonly body: string | undefined
  /** The configuration file that needs the include line, or '' if none does. */
  readonly conf: string
  /** The table's rules after the change. */
  readonly rules: readonly NftRule[]
}

/** @throws ModuleFailure if a rule must be added and nft is not installed */
export function planNftables(spec: NftSpec, state: NftState): Change<NftChanges> | undefined {
  const { wanted, present, table, dest } = spec
  if (!state.installed) {
    if (present) throw new ModuleFailure('nft is not installed', {}, 'install the package nftables')
    return undefined
  }
  const after = present
    ? withRule(state.savedRules, wanted)
    : state.savedRules.filter((rule) => rule.comment !== wanted.comment)
  const body = after.length === 0 ? undefined : renderTable(table, spec.priority, after)
  const sameFile = body === state.file
  const inKernel = body === undefined ? state.loaded === undefined : sameNames(namesOf(after), state.loaded)
  const conf = body !== undefined && !state.included ? state.conf : ''
  if (sameFile && inKernel && conf === '') return undefined
  return {
    summary: [
      ...(sameFile
        ? []
        : [present ? `set the rule ${wanted.comment}` : deletion(`the rule ${wanted.comment}`)]),
      ...(inKernel || !sameFile ? [] : [`load the table ${table}`]),
      ...(conf === '' ? [] : [`include ${globFor(dest)} in ${conf}`]),
    ],
    differences: [
      ...(sameFile ? [] : [{ subject: dest, before: state.file ?? '', after: body ?? '' }]),
      ...(conf === '' ? [] : [{ subject: conf, before: '', after: includeLine(dest) }]),
    ],
    provides: [`file:${dest}`],
    data: { body, conf, rules: after },
  }
}

const includeLine = (dest: string) => `include "${globFor(dest)}"\n`

const sameNames = (wanted: readonly string[], loaded: readonly string[] | undefined) =>
  loaded !== undefined && wanted.length === loaded.length && wanted.every((one, at) => one === loaded[at])

// The script validates the table and loads it atomically before it replaces the file.
const applyScript = shellScript(
  'apply-nftables',
  'apply',
  ['dest', 'body', 'table', 'conf', 'line'],
  `${dropTempFiles}${reportDiskFull}PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
umask 022
temp=''
trap 'fs_drop "$temp"' EXIT
trap 'exit 143' HUP INT TERM
if [ -z "$body" ]; then
  printf 'table inet %s\\ndelete table inet %s\\n' "$table" "$table" | nft -f - || exit 1
  rm -f -- "$dest" || exit 1
  exit 0
fi
mkdir -p -- "\${dest%/*}" || exit 1
temp=$(mktemp "\${dest%/*}/.tsplay.XXXXXX") || exit 1
printf '%s' "$body" >"$temp" || fs_unwritten "$temp" "\${dest%/*}"
nft -c -f "$temp" || exit 1
nft -f "$temp" || exit 1
chmod 644 "$temp" || exit 1
sync -d "$temp" 2>/dev/null || :
mv -f -- "$temp" "$dest" || exit 1
[ -n "$conf" ] || exit 0
conf=$(readlink -f -- "$conf") || exit 1
temp=$(mktemp "\${conf%/*}/.tsplay.XXXXXX") || exit 1
cp -p -- "$conf" "$temp" || exit 1
[ -z "$(tail -c 1 "$conf")" ] || echo >>"$temp" || fs_unwritten "$temp" "\${conf%/*}"
printf '%s' "$line" >>"$temp" || fs_unwritten "$temp" "\${conf%/*}"
mv -f -- "$temp" "$conf"`,
)

/** @throws ModuleFailure with nft's error message if it rejects the table, in which case nothing is changed */
export async function applyNftables(
  host: ApplyHost,
  spec: NftSpec,
  { body = '', conf }: NftChanges,
): Promise<void> {
  const { dest, table, wanted } = spec
  const values = { dest, body, table, conf, line: includeLine(dest) }
  await mustRun(host, applyScript(values), `set the rule ${wanted.comment}`)
}
