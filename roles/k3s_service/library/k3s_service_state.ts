import { defineModule, z } from 'tsplay'
import { expandPath, findPath, joinWords, mustRun, outputText, path, shellScript } from 'tsplay/kit'
import { unit } from 'tsplay/roles/lib/k3s/service/log.js'

const args = z.strictObject({
  unit,
  init: z.enum(['systemd', 'openrc']).describe('The service manager of the host.'),
  binary: path.describe('The binary that the service starts.'),
  release_binary: path.describe('The binary of the wanted release. If it is absent, `binary` counts.'),
  config_dir: path.describe('The directory of config.yaml.'),
  data_dir: path.describe('The data directory of k3s.'),
  systemd_dir: path.describe('The directory of the unit.'),
  files: z.array(path).default([]).describe('More files that k3s reads at its start.'),
})

type Args = z.output<typeof args>

// Hosts store this digest in .tsplay-loaded, so changing the paths or their order would restart every node.
// For that reason, the certificates of registries are compared by their times.
// The registration file is left out, because a node reads its labels and taints only when it registers.
const script = shellScript(
  'k3s-service-state',
  'probe',
  ['unit', 'init', 'binary', 'release', 'config', 'agent', 'dropins', 'files'],
  `${expandPath}${findPath}fs_expand "$config"
config=$fs_path
[ -e "$release" ] || release=$binary
{
  stat -c '%s %Y %i' "$release"
  eval "set -- $files"
  given=$#
  for file in "$@" "$dropins"/*.conf "$config/config.yaml" "$config"/config.yaml.d/* "$config/registries.yaml" \\
    "$agent"/etc/containerd/*.tmpl "$agent"/etc/containerd/*.toml.d/*.toml "$agent"/etc/kubelet.conf.d/*; do
    case $file in */00-k3s-defaults.conf | */00-tsplay-registration.yaml) continue ;; esac
    [ -f "$file" ] && set -- "$@" "$file"
  done
  shift "$given"
  [ $# -eq 0 ] || sha256sum "$@"
} 2>/dev/null | sha256sum | cut -d ' ' -f 1
loaded='' stage='' previous='' running=no
if fs_find "$config/.tsplay-loaded"; then { read -r loaded; read -r stage; :; } <"$config/.tsplay-loaded" || exit 1; fi
if [ -r "$config/.tsplay-left" ]; then read -r previous <"$config/.tsplay-left"; fi
is_active_and_enabled() {
  if [ "$init" = openrc ]; then
    rc-service "$unit" status >/dev/null && [ -e "/etc/runlevels/default/$unit" ]
    return
  fi
  systemctl show -p ActiveState,UnitFileState "$unit" | {
    read -r active
    read -r enabled
    [ "$active" = ActiveState=active ] &&
      case $enabled in *=enabled* | *=static | *=indirect | *=alias | *=generated) ;; *) false ;; esac
  }
}
# shellcheck disable=SC3013 # dash, bash and busybox ash have -ef.
if is_active_and_enabled 2>/dev/null && { [ "$release" = "$binary" ] || [ "$release" -ef "$binary" ]; }; then running=yes; fi
printf '%s\\n' "$loaded" "$stage" "$previous" "$running"
[ ! -d "$config/registries.d" ] || find "$config/registries.d" -type f -newer "$config/.tsplay-loaded" 2>/dev/null || true`,
)

export const k3sServiceState = defineModule({
  name: 'k3s_service_state',
  doc: {
    summary: 'Compare the files of k3s with those that it loaded at its last start',
    description:
      'The result has `digest`, of the binary and of every file that k3s reads at its start; `loaded_digest`, of the last start, or ' +
      'null; `outdated`, if they differ or a file in registries.d is newer; `ready`, if the node was Ready after that start; `running`, if the service is active and ' +
      'enabled and its binary is that of the wanted release; and `previous_release`, of an unfinished upgrade, or null.',
    examples: [
      '- k3s_service_state:\n    unit: k3s\n    init: systemd\n    binary: /usr/local/bin/k3s\n    release_binary: /usr/local/bin/k3s\n' +
        '    config_dir: /etc/rancher/k3s\n    data_dir: /var/lib/rancher/k3s\n    systemd_dir: /etc/systemd/system\n  register: state',
    ],
  },
  args,
  canPrefetch: true,
  canOverlap: true,
  ignoresLock: true,
  neverChanges: true,
  async probe(host, args: Args) {
    const values = {
      unit: args.unit,
      init: args.init,
      binary: args.binary,
      release: args.release_binary,
      config: args.config_dir,
      agent: `${args.data_dir}/agent`,
      dropins: `${args.systemd_dir}/${args.unit}.service.d`,
      files: joinWords(args.files),
    }
    const { stdout } = await mustRun(host, script(values), 'read the state of k3s')
    const [digest, loaded, stage, previous, running, newer] = outputText(stdout).split('\n')
    return {
      digest,
      loaded_digest: loaded || null,
      outdated: digest !== loaded || Boolean(newer),
      ready: stage === 'ready',
      running: running === 'yes',
      previous_release: previous || null,
    }
  },
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, state) => state,
})
