import type { ApplyHost } from '../../kit/module.js'
import { mustRun, outputText } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { hasAcl } from '../lib/fragments.js'

/** A directory on the host, its new copy, and the mode of both. */
export type FolderCopy = readonly [from: string, to: string, mode: string]

const script = shellScript(
  'finish-folders',
  'apply',
  ['copies'],
  `${hasAcl}printf '%s\\n' "$copies" | while IFS= read -r from && IFS= read -r to && read -r mode; do
  chmod -- "$mode" "$to" || exit 1
  fs_has_acl "$from" || continue
  command -v setfacl >/dev/null 2>&1 || { printf '%s\\n' "$from"; continue; }
  acl=$(getfacl -cpn -- "$from/") || exit 1
  # If the source has only a default ACL, the copy keeps the entries that it has inherited.
  case $acl in *'
mask::'*) ;; *) acl=$(printf '%s\\n' "$acl" | grep '^default:') || continue ;; esac
  printf '%s\\n' "$acl" | setfacl --set-file=- -- "$to" || exit 1
done`,
)

/** Gives filled directories the modes, ACLs and default ACLs of their sources. Returns warnings. */
export async function finishFolders(host: ApplyHost, copies: readonly FolderCopy[]): Promise<string[]> {
  if (copies.length === 0) return []
  const { stdout } = await mustRun(
    host,
    script({ copies: copies.flat().join('\n') }),
    'set the modes of directories',
  )
  const skipped = outputText(stdout).split('\n').filter(Boolean)
  return skipped.map((path) => `the ACL of ${path} was not copied: install setfacl`)
}
