import { z } from 'zod'
import { planText, probedLines } from '../files/edit/edit.js'
import { printText, readText } from '../files/edit/text-file.js'
import { applyFile } from '../files/lib/apply.js'
import { onlyMode } from '../files/lib/attributes.js'
import { applyPath } from '../files/lib/path-apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import type { FileProbeResult } from '../files/lib/probe.js'
import { Reader } from '../files/lib/state.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { name } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  name: name
    .refine((v) => /^[A-Za-z0-9_+-]+(\/[A-Za-z0-9_+-]+)*$/.test(v), 'is not the name of a time zone')
    .describe('Time zone in /usr/share/zoneinfo, such as `Europe/Berlin` or `UTC`.'),
})

type Args = z.output<typeof args>

/** Debian also stores the zone name in this file. */
const path = '/etc/timezone'
const folder = '/usr/share/zoneinfo'

const probeScript = shellScript(
  'probe-timezone',
  'probe',
  ['path', 'zone'],
  `${printText}if [ -L /etc/localtime ]; then readlink /etc/localtime || exit 1; else echo; fi
if [ -f "$zone" ]; then echo known; else echo; fi
if [ -d /run/systemd/system ] && command -v timedatectl >/dev/null 2>&1; then echo systemd; else echo; fi
fs_text "$path"`,
)

// Prefer timedatectl, because a running systemd-timedated does not notice changes made by others.
const setScript = shellScript(
  'set-timezone',
  'apply',
  ['zone'],
  `[ -d /run/systemd/system ] && command -v timedatectl >/dev/null 2>&1 && timedatectl set-timezone -- "$zone" 2>/dev/null && echo set
exit 0`,
)

interface State {
  readonly hasSystemd: boolean
  /** The target of /etc/localtime, or '' if it is not a symlink. */
  readonly link: string
  /** Whether the zone is installed on the host. */
  readonly known: boolean
  readonly probed: FileProbeResult
}
interface Changes {
  readonly link: boolean
  readonly file?: FileChanges
}

/** Sets the time zone. */
export const timezone = defineModule({
  name: 'timezone',
  doc: {
    summary: 'Set the time zone',
    description:
      'The hardware clock is not changed. If the host has /etc/timezone, it is changed as well. In Jinja, that is left to timedatectl.',
    examples: ['- name: Set the time zone to UTC\n  timezone: { name: Etc/UTC }'],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    const zone = `${folder}/${args.name}`
    const reader = new Reader((await host.query(probeScript({ path, zone }))).stdout)
    const link = reader.requireLine('zone')
    const known = reader.requireLine('file of the zone') === 'known'
    const hasSystemd = reader.requireLine('init system') === 'systemd'
    return { link, known, hasSystemd, probed: readText(reader, path) }
  },
  diff(args, { link, known, hasSystemd, probed }): Change<Changes> | undefined {
    const zone = link.replace(/^.*\/zoneinfo\//, '')
    const [zoneInFile = ''] = probedLines(probed).lines
    const file =
      probed.file.kind === 'absent' || zoneInFile === args.name || (hasSystemd && isAnsibleTask(args))
        ? undefined
        : planText({ backup: false }, probed, `${args.name}\n`)
    if (zone === args.name && !file) return undefined
    return {
      summary: [`time zone ${zone || zoneInFile || 'none'} → ${args.name}`],
      differences: [{ subject: 'time zone', before: `${zone || zoneInFile}\n`, after: `${args.name}\n` }],
      ...(known ? {} : { requires: [`file:${folder}/${args.name}`] }),
      data: { link: zone !== args.name, ...(file ? { file: file.data } : {}) },
    }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length)
      throw new ModuleFailure(`this host has no time zone ${args.name}`, {}, 'install the package tzdata')
    if (data.file) await applyFile(host, data.file)
    const link = { kind: 'link', hard: false, force: false, set: onlyMode('') } as const
    if (!data.link) return {}
    const { stdout } = await mustRun(host, setScript({ zone: args.name }), 'set the time zone')
    if (stdout.length === 0)
      await applyPath(host, { ...link, path: '/etc/localtime', src: `${folder}/${args.name}` })
    return {}
  },
  result: (args) => ({ name: args.name }),
})
