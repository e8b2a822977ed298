import { z } from 'zod'
import { quote } from '../../transport/quote.js'
import { probedLines } from '../files/edit/edit.js'
import { joinLines, withLf } from '../files/edit/lines.js'
import { printText, readText } from '../files/edit/text-file.js'
import { applyFile } from '../files/lib/apply.js'
import { contentOf } from '../files/lib/content.js'
import { type FileChanges, planFile } from '../files/lib/plan.js'
import { Reader } from '../files/lib/state.js'
import { inTaskOf, isAnsibleTask } from '../kit/ansible-task.js'
import type { Change } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, name, path, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'

const args = z
  .strictObject({
    name: name.refine(
      (v) => /^[A-Za-z0-9_][A-Za-z0-9_.:*/@-]*$/.test(v) && !v.includes('..'),
      'is not the name of a setting',
    ),
    value: z.union([text, z.boolean().transform((v) => (v ? '1' : '0'))]).optional(),
    state: z.enum(['present', 'absent']).default('present'),
    sysctl_file: path
      .optional()
      .describe(
        'File that keeps the setting after reboots. Default: /etc/sysctl.conf, or /etc/sysctl.d/99-sysctl.conf on hosts ' +
          'that do not read the former at boot, such as Debian 13.',
      ),
    sysctl_set: bool.default(true).describe('Apply the setting immediately.'),
    reload: bool
      .optional()
      .describe(
        '`true` applies the setting even with `sysctl_set: false`. In Jinja, a change also applies the other settings of the file.',
      ),
    ignoreerrors: bool.default(false).describe('Ignore settings that the kernel does not have.'),
  })
  .refine((v) => v.state === 'absent' || v.value !== undefined, { message: 'is required', path: ['value'] })

type Args = z.output<typeof args>

/**
 * `boot_file ROOT` prints the configuration file that is read at boot. systemd reads only sysctl.d, so /etc/sysctl.conf applies
 * only if a symlink there points to it.
 */
export const bootFile = `boot_file() {
  if [ ! -d "$1/run/systemd/system" ]; then
    echo /etc/sysctl.conf
    return
  fi
  for boot_link in "$1"/etc/sysctl.d/*.conf "$1"/usr/lib/sysctl.d/*.conf; do
    if [ -L "$boot_link" ] && [ "$(readlink -f -- "$boot_link")" = "$1/etc/sysctl.conf" ]; then
      echo /etc/sysctl.conf
      return
    fi
  done
  echo /etc/sysctl.d/99-sysctl.conf
}
`

const probeScript = shellScript(
  'probe-sysctl',
  'probe',
  ['path', 'file'],
  `${printText}${bootFile}[ -n "$path" ] || path=$(boot_file '')
printf '%s\\n' "$path"
if [ -e "$file" ]; then
  value=$(cat "$file") || exit 1
  printf '%s\\n' "$value" | tr '\\n\\t' '  '
  printf '\\n'
else
  echo
fi
fs_text "$path"`,
)

const setScript = shellScript('apply-sysctl', 'apply', ['file', 'value'], `printf '%s\\n' "$value" >"$file"`)

const reloadScript = shellScript(
  'reload-sysctl',
  'apply',
  ['path', 'option'],
  `PATH=$PATH:/usr/sbin:/sbin
! command -v sysctl >/dev/null 2>&1 || sysctl \${option:+"$option"} -p "$path" >/dev/null`,
)

type Changes = { readonly file?: FileChanges; readonly set: boolean; readonly path: string }

const normalize = (value: string) => value.trim().replace(/\s+/g, ' ')

// Dots separate the path components, and a slash represents a dot within one, as in the interface name eth0.100.
const kernelFile = (setting: string) =>
  `/proc/sys/${setting.includes('/') && !setting.includes('.') ? setting : setting.replaceAll(/[./]/g, (c) => (c === '.' ? '/' : '.'))}`

/** Manages kernel settings. */
export const sysctl = editsSharedFile({
  name: 'sysctl',
  doc: {
    summary: 'Manage kernel settings (sysctl)',
    description:
      'The running kernel is changed as well, unless `sysctl_set: false`; in playbooks with Jinja, unless `reload: false`.',
    examples: [
      '- name: Enable IP forwarding\n  sysctl: { name: net.ipv4.ip_forward, value: 1, sysctl_file: /etc/sysctl.d/90-k3s.conf }',
    ],
  },
  args,
  ansibleDefaults: { sysctl_set: false, reload: true },
  aliases: { key: 'name', val: 'value' },
  async prepare(args: Args) {
    const flag = isAnsibleTask(args) ? bool.safeParse(args.value).data : undefined
    return flag === undefined ? args : { ...args, value: flag ? '1' : '0' }
  },
  canPrefetch: true,
  async probe(host, args: Args) {
    const { stdout } = await host.query(
      probeScript({ path: args.sysctl_file ?? '', file: kernelFile(args.name) }),
    )
    const reader = new Reader(stdout)
    const path = reader.requireLine('file for the next boot')
    const value = normalize(reader.requireLine('value'))
    return { answer: readText(reader, path), value: value === '' ? undefined : value }
  },
  diff(args, { answer, value }): Change<Changes> | undefined {
    const before = probedLines(answer)
    const after = editSettings(args, before.lines)
    const isPersisted = after === undefined
    const set =
      args.state === 'present' &&
      (args.sysctl_set || args.reload === true) &&
      value !== normalize(args.value!)
    const isUnknownSetting = set && value === undefined
    if (isUnknownSetting && args.ignoreerrors && isPersisted && !isAnsibleTask(args)) return undefined
    const applyCommand = set && !(isUnknownSetting && args.ignoreerrors) ? setCommand(args) : ''
    const file = isPersisted
      ? undefined
      : planFile(
          {
            attributes: inTaskOf(args, {}),
            content: contentOf(isAnsibleTask(args) ? withLf(after) : joinLines(before, after)),
            follow: true,
            edited: true,
            finish: applyCommand,
            parents: true,
          },
          answer,
        )
    if (!file && !set) return undefined
    const runtime = set ? [`set ${args.name} = ${normalize(args.value!)}`] : []
    return {
      summary: [...(file?.summary ?? []), ...runtime],
      differences: [
        ...(file?.differences ?? []),
        ...(set
          ? [{ subject: args.name, before: `${value ?? ''}\n`, after: `${normalize(args.value!)}\n` }]
          : []),
      ],
      requires: [
        ...(file?.requires ?? []),
        ...(isUnknownSetting && !args.ignoreerrors ? [`sysctl:${args.name}`] : []),
      ],
      provides: file?.provides ?? [],
      data: { set: applyCommand !== '', path: answer.path, ...(file ? { file: file.data } : {}) },
    }
  },
  async apply(host, args, { data }) {
    const fields = data.file ? await applyFile(host, data.file) : {}
    const values = { file: kernelFile(args.name), value: normalize(args.value ?? '') }
    if (!data.file && data.set) await mustRun(host, setScript(values), `set ${args.name}`)
    if (args.reload && isAnsibleTask(args))
      await mustRun(
        host,
        reloadScript({ path: data.path, option: args.ignoreerrors ? '-e' : '' }),
        `load ${data.path}`,
      )
    return fields
  },
  result: (args, { value }) => ({ name: args.name, value: value ?? null }),
})

/** Returns the lines of the file after the edit, or undefined if it has the wanted state. */
function editSettings(args: Args, lines: readonly string[]): readonly string[] | undefined {
  const isAnsible = isAnsibleTask(args)
  const tidy = (line: string) => (/^\s*[#;]/.test(line) ? line : line.replace(/\s*=\s*/, '=')).trim()
  const matches = (line: string) => tidy(line).startsWith(`${args.name}=`)
  const compared = (line: string) => (isAnsible ? tidy(line) : normalize(tidy(line)))
  const wanted = args.state === 'absent' ? [] : [compared(`${args.name}=${args.value}`)]
  const found = lines.filter(matches).map(compared)
  if (found.at(-1) === wanted[0] && (isAnsible || found.length < 2)) return undefined
  const at = lines.findIndex(matches)
  const others = lines.filter((line) => !matches(line))
  const after = others.toSpliced(at < 0 ? others.length : at, 0, ...wanted)
  if (!isAnsible) return after
  // Ansible tidies all lines, and drops repeated settings. One that changes the value stays here, because the last one counts.
  const values = new Map<string, string>()
  return after.map(tidy).filter((line) => {
    const key = /^[^#;=][^=]*=/.exec(line)?.[0]
    return key === undefined || (values.get(key) !== line && values.set(key, line))
  })
}

const setCommand = ({ name: setting, value = '' }: Args) =>
  `printf '%s\\n' ${quote(normalize(value)).toString()} >${quote(kernelFile(setting)).toString()}`
