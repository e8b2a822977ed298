import { expandHome } from '../files/lib/fragments.js'
import { type ScriptBuilder, shellScript } from '../kit/script.js'
import { hardwareScript } from './hardware-script.js'
import { hostScript } from './host-script.js'
import type { RoleFacts } from './role-facts.js'
import { servicesScript } from './services-script.js'

/**
 * Builds the script that gathers all facts. Each output section starts with `== name`. Each group is a shell function, and
 * `$groups` selects the ones to call. The script must never fail or hang, so it omits anything that the host lacks.
 */
export const factsScript = (
  roleGroups: ReadonlyMap<string, RoleFacts>,
): ScriptBuilder<'groups' | 'fact_path' | 'time_limit'> =>
  shellScript(
    'setup',
    'probe',
    ['groups', 'fact_path', 'time_limit'],
    `${expandHome}own_path=\${PATH-}
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
export PATH
: "$time_limit" # Only the fact groups of roles read it.
has() { command -v "$1" >/dev/null 2>&1; }
say() { printf '\\n== %s\\n' "$1"; }
# show prints a file, and first reads its first line into $first. Both use only builtins: the script reads dozens of one-line
# files, and starting a process for each would dominate the run time.
show() {
  [ -r "$1" ] || return 1
  while IFS= read -r line || [ -n "$line" ]; do printf '%s\\n' "$line"; done 2>/dev/null <"$1"
}
first() {
  first=
  [ ! -r "$1" ] || read -r first 2>/dev/null <"$1"
}
wanted() {
  case " $groups " in
    *" $1 "*) return 0 ;;
    *) return 1 ;;
  esac
}
${hostScript}${hardwareScript}${servicesScript}facts() {
  if wanted min; then facts_min; fi
  if wanted hardware; then facts_hardware; fi
  if wanted network; then facts_network; fi
  if wanted virtual; then facts_virtual; fi
  if wanted firewall; then facts_firewall; fi
${[...roleGroups].map(([name, { script }]) => `  if wanted ${name}; then (\n${script}\n  ) fi\n`).join('')}  if wanted local; then
    fs_expand "$fact_path"
    fact_path=$fs_path
    facts_local
  fi
  say end
}
# Buffer the output and write it once. Otherwise sshd sends a packet for each of several hundred lines.
{ facts=$(facts); } 2>/dev/null
printf '%s\\n' "$facts"`,
  )
