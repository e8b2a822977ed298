import { z } from 'zod'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { bool, int, name, seconds } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import {
  applyOpenrc,
  type OpenrcChanges,
  type OpenrcState,
  planOpenrc,
  readOpenrc,
  showOpenrc,
} from './openrc.js'
import { planUnit, type UnitChanges } from './systemd-plan.js'
import { readStatus, showUnit, systemdTools, type UnitSpec, type UnitState } from './systemd-probe.js'
import { applyUnit, unitFields } from './systemd-unit.js'

const args = z
  .strictObject({
    name: name
      .refine((v) => /^[A-Za-z0-9_@][A-Za-z0-9_.@:\\-]*$/.test(v), 'is not the name of a service')
      .optional()
      .describe('Name of the service. With systemd, also the full name of any other unit.'),
    state: z.enum(['started', 'stopped', 'restarted', 'reloaded']).optional(),
    enabled: bool.optional().describe('Start at boot.'),
    runlevel: name
      .refine((v) => /^[A-Za-z0-9_][A-Za-z0-9_.-]*$/.test(v), 'is not the name of a runlevel')
      .default('default')
      .describe('Runlevel of OpenRC.'),
    sleep: int
      .refine((v) => v >= 0, 'must not be negative')
      .default(0)
      .describe('Seconds between stop and start of `restarted`. OpenRC only.'),
    daemon_reload: bool
      .default(false)
      .describe('With systemd: reload unit files if they have changed since systemd read them.'),
    masked: bool.optional().describe('With systemd: mask the unit, so that it cannot be started.'),
    no_block: bool.default(false).describe('With systemd: do not wait until the operation completes.'),
    force: bool.default(false).describe('With systemd: replace conflicting symbolic links.'),
    daemon_reexec: bool
      .default(false)
      .describe('With systemd: restart its manager. Reports a change, except in Jinja.'),
    timeout: seconds.default(300).describe('Time limit for starting or stopping, in seconds.'),
    use: z
      .union([
        z.enum(['auto', 'systemd', 'openrc']),
        // These Ansible module names fall back to auto-detection.
        z.enum(['service', 'sysvinit']).transform(() => 'auto' as const),
      ])
      .default('auto')
      .describe('Service manager. Default: detected.'),
  })
  .superRefine((value, context) => {
    const needsName = value.state !== undefined || value.enabled !== undefined || value.masked !== undefined
    const isDaemonOnly = !needsName && (value.daemon_reload || value.daemon_reexec)
    if (value.name === undefined && !isDaemonOnly)
      context.addIssue({ code: 'custom', message: 'is required', path: ['name'] })
  })

type Args = z.output<typeof args>

/** Fills in `name` for the OpenRC functions. The probe has already rejected a missing name on OpenRC hosts. */
const withName = (args: Args) => ({ ...args, name: args.name ?? '' })

type State =
  | { readonly kind: 'systemd'; readonly unit: UnitState }
  | { readonly kind: 'openrc'; readonly service: OpenrcState }
type Changes =
  | { readonly kind: 'systemd'; readonly unit: UnitChanges }
  | { readonly kind: 'openrc'; readonly service: OpenrcChanges }

const suffix = /\.(service|socket|timer|mount|automount|target|path|slice|scope|swap|device)$/

function unitSpecOf({ name: given, ...args }: Args): UnitSpec {
  return {
    ...args,
    unit: given === undefined || suffix.test(given) ? given : `${given}.service`,
    scope: 'system',
  }
}

const probeScript = shellScript(
  'probe-service',
  'probe',
  ['name', 'unit', 'use', 'scope'],
  `PATH=$PATH:/usr/sbin:/sbin
export PATH
${systemdTools}${showUnit}${showOpenrc}if [ "$use" = auto ]; then
  if [ -d /run/systemd/system ]; then use=systemd
  elif command -v rc-service >/dev/null 2>&1; then use=openrc
  else
    echo 'this host runs neither systemd nor OpenRC' >&2
    exit 1
  fi
fi
echo "$use"
case $use in
  systemd) show_unit ;;
  openrc)
    command -v rc-service >/dev/null 2>&1 || { echo 'this host does not run OpenRC' >&2; exit 1; }
    show_openrc
    ;;
esac`,
)

/** Manages services with systemd or OpenRC. */
export const service = defineModule({
  name: 'service',
  doc: {
    summary: 'Manage services',
    description:
      'Supports systemd and OpenRC. Stopping or disabling a service that does not exist changes nothing.',
    examples: [
      '- name: Start the time service\n  service: { name: chronyd, state: started, enabled: true }',
      '- name: Enable a service at boot of Alpine\n  service: { name: cgroups, enabled: true, runlevel: boot }',
    ],
  },
  args,
  aliases: { 'daemon-reload': 'daemon_reload' },
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    const spec = unitSpecOf(args)
    const values = { name: args.name ?? '', unit: spec.unit ?? '', use: args.use, scope: 'system' }
    const [kind, ...lines] = (await host.query(probeScript(values))).stdout.toString('utf8').split('\n')
    if (kind === 'openrc' && args.name === undefined)
      throw new ModuleFailure('service: name is required on this host, which runs OpenRC')
    if (kind === 'openrc' && args.masked) throw new ModuleFailure('OpenRC cannot mask a service')
    if (kind === 'openrc') return { kind, service: readOpenrc(lines) }
    const status = readStatus(lines.join('\n'))
    if (spec.unit !== undefined && status.LoadState === undefined)
      throw new ModuleFailure(`systemctl printed nothing about ${spec.unit}`)
    return { kind: 'systemd', unit: { status } }
  },
  diff(args, state): Change<Changes> | undefined {
    if (state.kind === 'systemd') {
      const change = planUnit(unitSpecOf(args), state.unit)
      return change && { ...change, data: { kind: 'systemd', unit: change.data } }
    }
    const change = planOpenrc(withName(args), state.service)
    return change && { ...change, data: { kind: 'openrc', service: change.data } }
  },
  apply: (host, args, { data }) =>
    data.kind === 'systemd'
      ? applyUnit(host, unitSpecOf(args), data.unit)
      : applyOpenrc(host, withName(args), data.service),
  result: (args, state) => ({
    name: args.name,
    ...(state.kind === 'systemd'
      ? unitFields(args, state.unit.status)
      : {
          state: state.service.status === 'started' ? 'started' : 'stopped',
          enabled: state.service.runlevels.includes(args.runlevel),
        }),
  }),
})
