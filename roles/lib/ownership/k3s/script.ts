import { printFile } from '../../cluster/host-files.js'
import { formerCasFile } from '../../cluster/identity.js'
import { unprovenRecord } from '../../cluster/unproven.js'
import { lacksEnabled, printStage } from '../halfway.js'
import { markNames } from './unfinished.js'

export const configDir = '/etc/rancher/k3s'
export const defaultConfigFile = `${configDir}/config.yaml`
/** The drop-in with the name, labels and taints of the node. A change of this file restarts nothing. */
export const registrationFile = '00-tsplay-registration.yaml'
export const defaultDataDir = '/var/lib/rancher/k3s'

/** The section of the facts that has the output of `installationScript`. */
export const installationSection = 'k3s_installation'

/**
 * Prints every file that affects the k3s settings, for `readInstallation`. The config and data paths are themselves
 * settings, so the script reports on every candidate path and the parser picks the effective one.
 */
export const installationScript = `${printFile}
# paths_after PATTERN: prints the absolute paths that follow PATTERN in stdin, on the same line or the next.
paths_after() {
  awk -v key="$1" '
    function found(text) {
      gsub(/^[| \\t"\\47:=]+|[ \\t\\r"\\47\\\\]+$/, "", text)
      if (text ~ /^\\// && !seen[text]++) print text
      word = text
      sub(/[ \\t"\\47].*/, "", word)
      if (word ~ /^\\// && !seen[word]++) print word
      return text
    }
    {
      line = $0
      if (follows) found(line)
      follows = 0
      while (match(line, key)) {
        line = substr(line, RSTART + RLENGTH)
        follows = found(line) == ""
      }
    }'
}
print_units() {
  folders='/etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system'
  names=
  for folder in $folders /etc/init.d; do
    for file in "$folder"/k3s*; do
      name=\${file##*/} && name=\${name%.service}
      case $file in /etc/init.d/* | *.service) [ -f "$file" ] || continue ;; *) continue ;; esac
      case " $names " in *" $name "*) continue ;; esac
      names="$names $name"
      if [ "$folder" = /etc/init.d ]; then
        if rc-service "$name" status >/dev/null 2>&1; then state=active; else state=inactive; fi
        echo "unit $name $state $file"
        for part in "$file" /etc/environment "${configDir}/$name.env"; do print_file "$part"; done
        continue
      fi
      echo "unit $name $(systemctl is-active "$name" 2>/dev/null) $file"
      set -- "$file"
      for other in $folders; do set -- "$@" "$other/$name.service.d"/*.conf; done
      for part; do print_file "$part"; done
      sed -n "s/%[Np]/$name/g; s/%n/$name.service/g; s/[[:space:]]*$//; s/^[[:space:]]*EnvironmentFile *= *-*//p" "$@" 2>/dev/null |
        while IFS= read -r part; do print_file "$part"; done
    done
  done
}
print_config() {
  for part in "$1" "$1".d/*.[Yy][Aa][Mm][Ll] "$1".d/*.[Yy][Mm][Ll]; do print_file "$part"; done
}
print_data() {
  printf 'data %s\\n' "$1"
  # shellcheck disable=SC3013 # dash, bash and busybox ash have it
  [ ! "$1" -ef ${defaultDataDir} ] || printf 'default %s\\n' "$1"
  for part in server/db/etcd/member server/db/state.db server/cred/encryption-config.json ${markNames('data')}; do
    [ ! -e "$1/$part" ] || printf 'exists %s\\n' "$1/$part"
  done
  [ ! -r "$1/server/token" ] || grep -q '[^[:space:]]' "$1/server/token" || printf 'empty %s\\n' "$1/server/token"
  print_file "$1/server/tls/server-ca.crt"
  print_file "$1/agent/server-ca.crt"
  print_file "$1/agent/client-kubelet.crt"
}
text=$(print_units; print_config ${defaultConfigFile})
k3s=
if [ -n "$text" ]; then
  text="$text
$(printf '%s\\n' "$text" | paths_after '--config|K3S_CONFIG_FILE|[ \\t"\\47]-c' | while IFS= read -r path; do print_config "$path"; done)"
  printf '%s\\n' "$text"
  printf '%s\\n' "$text" | paths_after 'data-dir|K3S_DATA_DIR|[ \\t"\\47]-d' | while IFS= read -r path; do print_data "$path"; done
  k3s=$(printf '%s\\n' "$text" | sed -nE 's,^[|](ExecStart=[-+!]*|command=)["'\\'']?(/[^ ]*/k3s)(["'\\'' ].*)?$,\\2,p' | tail -n 1)
fi
print_data ${defaultDataDir}
for part in registries.yaml ${formerCasFile}; do print_file "${configDir}/$part"; done
for part in ${configDir}/files/* ${configDir}/.tsplay-host ${configDir}/.tsplay-restore ${configDir}/.tsplay-left ${configDir}/tsplay-backup \\
  ${configDir}/${unprovenRecord} ${configDir}/${unprovenRecord}/standby /etc/rancher/.tsplay-reset; do
  [ ! -e "$part" ] || printf 'exists %s\\n' "$part"
done
for part in ${markNames('config')}; do [ ! -e "${configDir}/$part" ] || echo "exists ${configDir}/$part"; done
${printStage(`${configDir}/.tsplay-loaded`)}
${lacksEnabled('k3s', 'k3s-agent')}
[ ! -d ${configDir} ] || [ -w ${configDir} ] || [ "$(id -u)" = 0 ] || echo 'unreadable ${configDir}'

[ -x "$k3s" ] || k3s=$(command -v k3s)
if [ -n "$k3s" ]; then
  echo "binary $k3s"
  # Running the binary is slower than all other facts together, so use the recorded version unless the binary has changed.
  release='' stamp=''
  [ ! -r ${configDir}/.tsplay-release ] || read -r release stamp <${configDir}/.tsplay-release
  if [ -n "$stamp" ] && [ "$stamp" = "$(stat -Lc '%s %i %y' "$k3s")" ]; then echo "version $release"
  elif command -v timeout >/dev/null 2>&1; then echo "version $(timeout $(((time_limit + 2) / 3)) "$k3s" --version 2>/dev/null | head -n 1)"
  else echo "version $("$k3s" --version 2>/dev/null | head -n 1)"
  fi
fi`
