import { z } from 'zod'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, name } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { requireSelinux } from './lib/selinux-tools.js'

const args = z.strictObject({
  name: name
    .refine((v) => /^[A-Za-z0-9_]+$/.test(v), 'is not the name of a boolean')
    .describe('Name of the boolean, such as `container_manage_cgroup`.'),
  state: bool.describe('Value of the boolean.'),
  persistent: bool.default(false).describe('Keep the value after reboots.'),
  ignore_selinux_state: bool.default(false).describe('Do not fail if SELinux is disabled.'),
})

type Args = z.output<typeof args>

// The policy store contains only the values set with `setsebool -P`. Other booleans have the policy's default.
const probeScript = shellScript(
  'probe-seboolean',
  'probe',
  ['name', 'ignore'],
  `${requireSelinux}cmd_output=$(getsebool "$name" 2>&1) || { printf '%s\\n' "$cmd_output" >&2; exit 1; }
printf '%s\\n' "$cmd_output"
cat /var/lib/selinux/*/active/booleans.local /etc/selinux/*/modules/active/booleans.local 2>/dev/null |
  sed -n "s/^$name=/kept /p" | tail -n 1`,
)

const applyScript = shellScript(
  'apply-seboolean',
  'apply',
  ['name', 'value', 'persistent'],
  `PATH=$PATH:/usr/sbin:/sbin
if [ "$persistent" = yes ]; then setsebool -P "$name" "$value"; else setsebool "$name" "$value"; fi`,
)

interface State {
  readonly current: boolean
  /** The persisted value, or undefined if it was never set in the policy store. */
  readonly persisted: boolean | undefined
}

/** Manages SELinux booleans. */
export const seboolean = defineModule({
  name: 'seboolean',
  doc: {
    summary: 'Set SELinux booleans',
    examples: [
      '- name: Let containers manage cgroups\n  seboolean: { name: container_manage_cgroup, state: true, persistent: true }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const ignore = args.ignore_selinux_state ? 'yes' : 'no'
    const printed = outputText((await host.query(probeScript({ name: args.name, ignore }))).stdout)
    const persisted = /^kept (\w+)/m.exec(printed)?.[1]
    return {
      current: /--> on/.test(printed),
      persisted: persisted === undefined ? undefined : persisted === '1' || persisted === 'on',
    }
  },
  diff({ name, state, persistent }, { current, persisted }): Change<undefined> | undefined {
    if (current === state && (!persistent || persisted === state)) return undefined
    const word = (value: boolean) => (value ? 'on' : 'off')
    return {
      summary: [
        `SELinux boolean ${name} ${word(current)} → ${word(state)}${persistent ? ', after reboots too' : ''}`,
      ],
      differences: [{ subject: name, before: `${word(current)}\n`, after: `${word(state)}\n` }],
      data: undefined,
    }
  },
  async apply(host, { name, state, persistent }) {
    const values = { name, value: state ? '1' : '0', persistent: persistent ? 'yes' : 'no' }
    await mustRun(host, { ...applyScript(values), timeoutMs: 600_000 }, `set the boolean ${name}`)
    return {}
  },
  result: ({ name, state, persistent }) => ({ name, state, persistent }),
})
