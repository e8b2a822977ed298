import { z } from 'zod'
import { creation, deletion } from '../../changes.js'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, name, textList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { requireSelinux } from './lib/selinux-tools.js'

const args = z.strictObject({
  ports: textList
    .refine(
      (list) => list.every((one) => /^\d{1,5}(-\d{1,5})?$/.test(one)),
      'must be ports or ranges: 8000-8100',
    )
    .describe('Ports or port ranges.'),
  proto: z.enum(['tcp', 'udp']).describe('Protocol.'),
  setype: name
    .refine((v) => /^[A-Za-z0-9_]+$/.test(v), 'is not an SELinux type')
    .describe('SELinux type of the ports.'),
  state: z.enum(['present', 'absent']).default('present'),
  reload: bool.default(true).describe('Reload the policy after a change.'),
  local: bool.default(false).describe('Compare with local changes only, not with the policy.'),
  ignore_selinux_state: bool.default(false).describe('Do not fail if SELinux is disabled.'),
})

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-seport',
  'probe',
  ['ignore', 'local'],
  `${requireSelinux}command -v semanage >/dev/null 2>&1 || { echo 'semanage is not installed on this host' >&2; exit 1; }
semanage port -l -n || exit 1
if [ "$local" = yes ]; then
  echo local
  semanage port -l -n -C || exit 1
fi`,
)

const applyScript = shellScript(
  'apply-seport',
  'apply',
  ['commands'],
  `PATH=$PATH:/usr/sbin:/sbin
eval "$commands"`,
)

/** A line of `semanage port -l`: a type, a protocol and its ports. */
interface PortType {
  readonly type: string
  readonly proto: string
  readonly ports: readonly string[]
}

function readPorts(printed: string): PortType[] {
  return printed.split('\n').flatMap((line) => {
    const [, type, proto, ports = ''] = /^(\w+)\s+(tcp|udp|dccp|sctp)\s+(.*)$/.exec(line) ?? []
    return type === undefined
      ? []
      : [{ type, proto: proto!, ports: ports.split(',').map((one) => one.trim()) }]
  })
}

interface State {
  readonly all: readonly PortType[]
  /** The entries to compare against: all of them, or only the local customizations if `local` is set. */
  readonly compared: readonly PortType[]
}

/** Manages the SELinux types of ports. */
export const seport = defineModule({
  name: 'seport',
  doc: {
    summary: 'Set the SELinux type of ports',
    description: 'The host needs `semanage`: the package is `policycoreutils-python-utils`.',
    examples: [
      '- name: Let sshd listen on another port\n  seport: { ports: 8022, proto: tcp, setype: ssh_port_t }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const values = { ignore: args.ignore_selinux_state ? 'yes' : 'no', local: args.local ? 'yes' : 'no' }
    const printed = outputText((await host.query(probeScript(values))).stdout)
    const [all = '', local] = printed.split(/^local$/m)
    return { all: readPorts(all), compared: readPorts(local ?? all) }
  },
  diff(args, { all, compared }): Change<string> | undefined {
    const { proto, setype, state } = args
    const has = (port: string) =>
      compared.some((one) => one.type === setype && one.proto === proto && one.ports.includes(port))
    const ports = args.ports.filter((port) => has(port) !== (state === 'present'))
    if (ports.length === 0) return undefined
    const isKnown = (port: string) => all.some((one) => one.proto === proto && one.ports.includes(port))
    const options = args.reload ? [] : ['-N']
    const commands = ports.map((port) =>
      state === 'absent'
        ? ['semanage', 'port', ...options, '-d', '-p', proto, port]
        : ['semanage', 'port', ...options, isKnown(port) ? '-m' : '-a', '-t', setype, '-p', proto, port],
    )
    const subject = `${setype} ${proto}`
    const list = ports.map((port) => `${port}\n`).join('')
    return {
      summary: ports.map((port) =>
        state === 'present'
          ? creation(`${proto} port ${port} to ${setype}`, 'add')
          : deletion(`${proto} port ${port} from ${setype}`),
      ),
      differences: [
        { subject, before: state === 'present' ? '' : list, after: state === 'present' ? list : '' },
      ],
      data: commands.map((words) => `${joinWords(words)} || exit 1`).join('\n'),
    }
  },
  async apply(host, args, { data }) {
    const script = { ...applyScript({ commands: data }), timeoutMs: 600_000 }
    await mustRun(host, script, `set the type of ${args.ports.join(', ')}`)
    return {}
  },
  result: ({ ports, proto, setype, state }) => ({ ports, proto, setype, state }),
})
