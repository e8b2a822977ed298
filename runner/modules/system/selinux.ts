import { z } from 'zod'
import { planEdit, probedLines } from '../files/edit/edit.js'
import { applyFile } from '../files/lib/apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { inTaskOf } from '../kit/ansible-task.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { name, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  state: z.enum(['enforcing', 'permissive', 'disabled']),
  policy: name
    .refine((v) => /^[A-Za-z0-9_-]+$/.test(v), 'is not the name of a policy')
    .optional()
    .describe('Policy name, such as `targeted`. Default: not changed.'),
  configfile: path.default('/etc/selinux/config'),
})

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-selinux',
  'probe',
  ['root'],
  `if [ -e "$root/enforce" ]; then echo "enforce $(cat "$root/enforce")" || exit 1; fi`,
)

const setScript = shellScript(
  'apply-selinux',
  'apply',
  ['value'],
  `PATH=$PATH:/usr/sbin:/sbin
setenforce "$value"`,
)

interface State {
  readonly probed: FileProbeResult
  readonly current: 'enforcing' | 'permissive' | 'disabled'
}

interface Changes {
  readonly file?: FileChanges
  /** The argument for setenforce, or '' to leave the running mode unchanged. */
  readonly enforce: string
}

/** Replaces a setting in the lines, or appends it if it is missing. */
function withSetting(lines: readonly string[], key: string, value: string | undefined): readonly string[] {
  if (value === undefined) return lines
  const matches = (line: string) => line.trim().startsWith(`${key}=`)
  const at = lines.findIndex(matches)
  if (at < 0) return [...lines, `${key}=${value}`]
  return lines.flatMap((line, index) => (index === at ? [`${key}=${value}`] : matches(line) ? [] : [line]))
}

/** Returns whether a reboot is required, which is the only way to enable or disable SELinux. */
const needsReboot = ({ state }: Args, current: State['current']) =>
  (state === 'disabled') !== (current === 'disabled')

/** Manages the SELinux mode. */
export const selinux = defineModule({
  name: 'selinux',
  doc: {
    summary: 'Configure the SELinux mode',
    description:
      'Changes between enforcing and permissive apply immediately. Enabling or disabling SELinux requires a reboot; ' +
      'the result has `reboot_required`. The task fails on hosts without SELinux.',
    examples: ['- name: Enforce SELinux\n  selinux: { state: enforcing, policy: targeted }'],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const [probed, { stdout }] = await Promise.all([
      probeFile(host, { path: args.configfile, follow: true, contentLimit: 1024 * 1024 }),
      host.query(probeScript({ root: '/sys/fs/selinux' })),
    ])
    const enforce = /^enforce (\d)/.exec(stdout.toString('utf8'))?.[1]
    return {
      probed,
      current: enforce === undefined ? 'disabled' : enforce === '1' ? 'enforcing' : 'permissive',
    }
  },
  diff(args, { probed, current }): Change<Changes> | undefined {
    if (probed.file.kind === 'absent') {
      if (args.state === 'disabled' && current === 'disabled') return undefined
      throw new ModuleFailure(`SELinux is not installed on this host: ${args.configfile} does not exist`)
    }
    const before = probedLines(probed)
    const after = withSetting(withSetting(before.lines, 'SELINUX', args.state), 'SELINUXTYPE', args.policy)
    const file = planEdit(inTaskOf(args, { backup: false }), probed, before, after)
    const switchesMode = current !== 'disabled' && args.state !== 'disabled' && current !== args.state
    const enforce = switchesMode ? (args.state === 'enforcing' ? '1' : '0') : ''
    if (!file && enforce === '') return undefined
    return {
      summary: [...(file?.summary ?? []), ...(switchesMode ? [`${current} → ${args.state}`] : [])],
      differences: [
        ...(file?.differences ?? []),
        ...(switchesMode ? [{ subject: 'SELinux', before: `${current}\n`, after: `${args.state}\n` }] : []),
      ],
      data: { enforce, ...(file ? { file: file.data } : {}) },
    }
  },
  async apply(host, args, { data }) {
    if (data.file) await applyFile(host, data.file)
    if (data.enforce !== '')
      await mustRun(host, setScript({ value: data.enforce }), `set SELinux to ${args.state}`)
    return {}
  },
  result: (args, { current }) => ({
    state: current,
    configfile: args.configfile,
    policy: args.policy ?? null,
    reboot_required: needsReboot(args, current),
  }),
})
