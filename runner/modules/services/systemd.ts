import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { bool, name, seconds } from '../kit/schema.js'
import { planUnit } from './systemd-plan.js'
import { probeUnit, type UnitSpec } from './systemd-probe.js'
import { applyUnit, unitFields } from './systemd-unit.js'

const args = z
  .strictObject({
    name: name.optional().describe('Name of the unit. Without a suffix, `.service` is added.'),
    unit: name.optional().describe('Alias of `name`.'),
    service: name.optional().describe('Alias of `name`.'),
    state: z.enum(['started', 'stopped', 'restarted', 'reloaded']).optional(),
    enabled: bool.optional().describe('Start at boot.'),
    masked: bool.optional().describe('Mask the unit, so that it cannot be started.'),
    daemon_reload: bool
      .default(false)
      .describe(
        'Reload unit files if they have changed since systemd read them. Jinja always does, and counts no change.',
      ),
    no_block: bool.default(false).describe('Do not wait until the operation completes.'),
    daemon_reexec: bool
      .default(false)
      .describe('Restart the systemd manager. Reports a change, except in Jinja.'),
    force: bool.default(false).describe('Replace conflicting symbolic links.'),
    scope: z
      .enum(['system', 'user', 'global'])
      .default('system')
      .describe(
        '`system`: units of the host. `user`: units of the user that the task runs as. `global`: units of all users.',
      ),
    timeout: seconds.default(300).describe('Time limit for starting or stopping, in seconds.'),
  })
  .superRefine((value, context) => {
    const names = (['name', 'unit', 'service'] as const).filter((key) => value[key] !== undefined)
    const needsName = value.state !== undefined || value.enabled !== undefined || value.masked !== undefined
    if (
      names.length > 1 ||
      (names.length === 0 && (needsName || !(value.daemon_reload || value.daemon_reexec)))
    )
      context.addIssue({ code: 'custom', message: 'name is required' })
    for (const key of names)
      if (/^-|\s|\//.test(value[key]!))
        context.addIssue({ code: 'custom', message: 'is not the name of a unit', path: [key] })
    if (value.scope === 'global' && (value.state !== undefined || value.daemon_reload || value.daemon_reexec))
      context.addIssue({
        code: 'custom',
        message: 'units of scope global can only be enabled, disabled or masked',
        path: ['scope'],
      })
  })

type Args = z.output<typeof args>

const suffix = /\.(service|socket|timer|mount|automount|target|path|slice|scope|swap|device)$/

const givenName = (args: Args) => args.name ?? args.unit ?? args.service

function specOf(args: Args): UnitSpec {
  const given = givenName(args)
  const unit = given === undefined ? undefined : suffix.test(given) ? given : `${given}.service`
  return { ...args, unit }
}

/** Manages systemd units. */
export const systemd = defineModule({
  name: 'systemd',
  doc: {
    summary: 'Manage systemd units',
    description:
      'Install unit files with `template` or `copy`, and set `daemon_reload`. Stopping or disabling a unit that does ' +
      'not exist changes nothing. If a unit fails to start, the error includes the last lines of its journal.',
    examples: [
      '- name: Start k3s\n  systemd: { name: k3s, state: started, enabled: true, daemon_reload: true }',
      '- name: Start a unit of a user\n  systemd: { name: agent, state: started, scope: user }\n  become: true\n  become_user: debian',
      '- name: Restart k3s\n  systemd: { name: k3s, state: restarted, timeout: 120 }',
    ],
  },
  args,
  aliases: { 'daemon-reload': 'daemon_reload', 'daemon-reexec': 'daemon_reexec' },
  canPrefetch: true,
  probe: (host, args: Args) => probeUnit(host, specOf(args)),
  diff: (args, state) => planUnit(specOf(args), state),
  apply: (host, args, change) => applyUnit(host, specOf(args), change.data),
  result: (args, { status }) => ({ name: givenName(args) ?? null, ...unitFields(args, status) }),
})
