import { z } from 'zod'
import { probedLines } from '../files/edit/edit.js'
import { joinLines } from '../files/edit/lines.js'
import {
  applyTextFile,
  planTextFile,
  printText,
  readText,
  type TextFileChanges,
} from '../files/edit/text-file.js'
import type { FileProbeResult } from '../files/lib/probe.js'
import { Reader } from '../files/lib/state.js'
import { inTaskOf } from '../kit/ansible-task.js'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { name, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { withModule, withOptions } from './lib/modules-load.js'

const args = z.strictObject({
  name: name.refine((v) => /^[A-Za-z0-9][A-Za-z0-9_-]*$/.test(v), 'is not the name of a module'),
  state: z.enum(['present', 'absent']).default('present'),
  persistent: z
    .enum(['disabled', 'present', 'absent'])
    .default('disabled')
    .describe(
      '`present`: load the module at boot, with `params`. `absent`: do not load it at boot. `disabled`: do not change ' +
        'this.',
    ),
  params: text
    .refine((v) => !/[\n\r]/.test(v), 'must be one line')
    .default('')
    .describe(
      'Parameters of the module, such as `numdummies=2`. A module that is already loaded keeps its parameters.',
    ),
})

type Args = z.output<typeof args>

/**
 * `there` tests whether a module is loaded or built into the kernel. Some built-in modules do not appear in /sys/module, so they
 * are detected by the features they provide.
 */
const existsFunction = `there() {
  under=$(printf '%s' "$name" | tr - _)
  dash=$(printf '%s' "$name" | tr _ -)
  [ -d "/sys/module/$under" ] && return 0
  grep -q "^$under " /proc/modules 2>/dev/null && return 0
  grep -Eq "/($under|$dash)\\\\.ko" "/lib/modules/$(uname -r)/modules.builtin" 2>/dev/null && return 0
  case $under in
    br_netfilter) [ -d /proc/sys/net/bridge ] ;;
    overlay | fuse | nfs | btrfs | xfs) grep -Eq "(^|[[:space:]])$under\\$" /proc/filesystems ;;
    nf_conntrack) [ -e /proc/sys/net/netfilter/nf_conntrack_max ] ;;
    ip_tables | iptable_nat | iptable_filter) [ -e /proc/net/ip_tables_names ] ;;
    vxlan | dummy | wireguard) ip link help "$under" >/dev/null 2>&1 && ip link show type "$under" >/dev/null 2>&1 ;;
    *) false ;;
  esac
}
`

const probeScript = shellScript(
  'probe-modprobe',
  'probe',
  ['name', 'loads', 'options'],
  `${existsFunction}${printText}if there; then echo loaded; else echo missing; fi
fs_text "$loads"
fs_text "$options"`,
)

const applyScript = shellScript(
  'apply-modprobe',
  'apply',
  ['name', 'params', 'load', 'folders'],
  `PATH=$PATH:/usr/sbin:/sbin
umask 022
${existsFunction}case $load in
  load)
    # shellcheck disable=SC2086 # each parameter is a separate argument
    cmd_output=$(modprobe -- "$name" $params 2>&1) || there || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
    ;;
  unload) modprobe -r -- "$name" || exit 1 ;;
esac
# shellcheck disable=SC2086 # each directory is a separate argument
if [ -n "$folders" ]; then mkdir -p $folders || exit 1; fi
exit 0`,
)

const missingScript = shellScript(
  'missing-module',
  'probe',
  ['name'],
  `PATH=$PATH:/usr/sbin:/sbin
modprobe -n -q -- "$name" 2>/dev/null || printf 'module:%s\\n' "$name"`,
)

const filesOf = (module: string) => ({
  loads: `/etc/modules-load.d/${module}.conf`,
  options: `/etc/modprobe.d/${module}.conf`,
})

interface State {
  readonly loaded: boolean
  /** The modules-load.d file that loads the module at boot, and the modprobe.d file with its options. */
  readonly loads: FileProbeResult
  readonly options: FileProbeResult
}
interface Changes {
  readonly load: '' | 'load' | 'unload'
  readonly files: readonly TextFileChanges[]
}

/** Manages kernel modules. */
export const modprobe = defineModule({
  name: 'modprobe',
  doc: {
    summary: 'Load or unload kernel modules',
    description:
      'Features that are built into the kernel count as loaded. `persistent` uses NAME.conf in /etc/modules-load.d and ' +
      '/etc/modprobe.d; other files there are ignored.',
    examples: [
      '- name: Load br_netfilter\n  modprobe: { name: br_netfilter, persistent: present }',
      '- name: Load the loop module with more devices\n  modprobe: { name: loop, params: max_loop=64, persistent: present }',
    ],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    const files = filesOf(args.name)
    const reader = new Reader((await host.query(probeScript({ name: args.name, ...files }))).stdout)
    const loaded = reader.requireLine('state of the module') === 'loaded'
    return { loaded, loads: readText(reader, files.loads), options: readText(reader, files.options) }
  },
  diff(args, state): Change<Changes> | undefined {
    const load = args.state === 'present' ? (state.loaded ? '' : 'load') : state.loaded ? 'unload' : ''
    const files = planFiles(args, state)
    if (load === '' && files.length === 0) return undefined
    const boot = args.persistent === 'present' ? 'load it at boot' : 'do not load it at boot'
    return {
      summary: [...(load === '' ? [] : [`${load} ${args.name}`]), ...(files.length === 0 ? [] : [boot])],
      differences: files.flatMap(({ differences = [] }) => differences),
      provides: load === 'load' ? ['*'] : [],
      data: { load, files: files.map(({ data }) => data) },
    }
  },
  async findMissing(host, { name }, { data }) {
    if (data.load !== 'load') return []
    const missing = outputText((await host.query(missingScript({ name }))).stdout)
    return missing === '' ? [] : [missing]
  },
  async apply(host, args, { data }) {
    const { name: module, params } = args
    const folders = data.files.some((work) => 'file' in work) ? '/etc/modules-load.d /etc/modprobe.d' : ''
    if (data.load !== '' || folders !== '') {
      const action = `${data.load || 'load'} the module ${module}`
      await mustRun(host, applyScript({ name: module, params, load: data.load, folders }), action)
    }
    for (const work of data.files) await applyTextFile(host, work)
    return {}
  },
  result: (args) => ({ name: args.name, state: args.state, params: args.params }),
})

/** Plans the changes to the boot configuration files. */
function planFiles(args: Args, { loads, options }: State): Change<TextFileChanges>[] {
  if (args.persistent === 'disabled') return []
  const present = args.persistent === 'present'
  const params = present ? args.params.split(/\s+/).filter((word) => word !== '') : []
  const wanted = [
    [loads, (lines: readonly string[]) => withModule(lines, args.name, present)],
    [options, (lines: readonly string[]) => withOptions(lines, args.name, params)],
  ] as const
  return wanted.flatMap(([probed, edit]) => {
    const before = probedLines(probed)
    const after = edit(before.lines)
    if (after.length === before.lines.length && after.every((line, at) => line === before.lines[at]))
      return []
    const body = after.length === 0 ? undefined : joinLines(before, after)
    return planTextFile(inTaskOf(args, {}), probed, body) ?? []
  })
}
