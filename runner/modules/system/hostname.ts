import { z } from 'zod'
import { planText, probedLines } from '../files/edit/edit.js'
import { printText, readText } from '../files/edit/text-file.js'
import { applyFile } from '../files/lib/apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import type { FileProbeResult } from '../files/lib/probe.js'
import { Reader } from '../files/lib/state.js'
import { inTaskOf, isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { name } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { withoutEffect } from '../kit/without-effect.js'

const label = /^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/

const args = z.strictObject({
  name: name
    .refine(
      (v) => v.length <= 64 && v.split('.').every((part) => label.test(part)),
      'is not the name of a host',
    )
    .describe('The new hostname. It applies immediately and after reboots.'),
  ...withoutEffect('use'),
})

type Args = z.output<typeof args>

const path = '/etc/hostname'

const probeScript = shellScript(
  'probe-hostname',
  'probe',
  ['path'],
  `${printText}uname -n || exit 1
fs_text "$path"`,
)

// The script prints the fully qualified name, if the host has one.
const setScript = shellScript(
  'apply-hostname',
  'apply',
  ['name', 'pretty'],
  `set_name() {
if command -v hostnamectl >/dev/null 2>&1 && [ -d /run/systemd/system ]; then
  [ "$pretty" = no ] || hostnamectl --pretty set-hostname -- "$name" 2>/dev/null
  hostnamectl --transient set-hostname -- "$name" 2>/dev/null && return 0
fi
if command -v hostname >/dev/null 2>&1; then
  hostname -- "$name" 2>/dev/null || hostname "$name" || exit 1
else
  printf '%s' "$name" >/proc/sys/kernel/hostname || exit 1
fi
}
set_name >&2
if command -v timeout >/dev/null 2>&1; then timeout 2 hostname -f 2>/dev/null; fi
exit 0`,
)

interface State {
  readonly current: string
  readonly probed: FileProbeResult
}
interface Changes {
  /** The change to /etc/hostname, if it differs. */
  readonly file?: FileChanges
  /** Whether the running hostname must be changed. */
  readonly setRunning: boolean
}

/** Sets the hostname. */
export const hostname = defineModule({
  name: 'hostname',
  doc: {
    summary: 'Set the hostname',
    description: '/etc/hosts is not changed.',
    examples: [
      '- name: Set the hostname to the name in the inventory\n  hostname: { name: <%= inventory_hostname %> }',
    ],
  },
  args,
  canPrefetch: true,
  async probe(host, _args: Args): Promise<State> {
    const reader = new Reader((await host.query(probeScript({ path }))).stdout)
    return { current: reader.requireLine('name'), probed: readText(reader, path) }
  },
  diff(args, { current, probed }): Change<Changes> | undefined {
    const atBoot = nameAtBoot(probed)
    const file =
      atBoot === args.name ? undefined : planText(inTaskOf(args, { backup: false }), probed, `${args.name}\n`)
    const setRunning = current !== args.name
    if (!file && !setRunning) return undefined
    return {
      summary: [`set the hostname ${args.name}`],
      differences: [
        {
          subject: 'hostname',
          before: `now ${current}\nat boot ${atBoot}\n`,
          after: `now ${args.name}\nat boot ${args.name}\n`,
        },
      ],
      data: { setRunning, ...(file ? { file: file.data } : {}) },
    }
  },
  async apply(host, args, { data }) {
    if (data.file) await applyFile(host, data.file)
    const isPretty = isAnsibleTask(args) && data.file !== undefined
    if (!data.setRunning && !isPretty) return {}
    const { stdout } = await mustRun(
      host,
      setScript({ name: args.name, pretty: yesNo(isPretty) }),
      `set the hostname ${args.name}`,
    )
    const fqdn = outputText(stdout) || args.name
    const [ansible_hostname = ''] = args.name.split('.')
    const ansible_domain = fqdn.split('.').slice(1).join('.')
    return {
      // Update the facts, so that later tasks see the new name.
      facts: { hostname: args.name, fqdn },
      ansible_facts: { ansible_hostname, ansible_nodename: args.name, ansible_fqdn: fqdn, ansible_domain },
    }
  },
  result: (args) => ({ name: args.name }),
})

const nameAtBoot = (probed: FileProbeResult) =>
  probedLines(probed)
    .lines.map((line) => line.trim())
    .find((line) => line !== '' && !line.startsWith('#')) ?? ''
