import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { shellScript } from '../kit/script.js'

const script = shellScript(
  'service_facts',
  'probe',
  [],
  `if [ -d /run/systemd/system ]; then
  systemctl list-unit-files --type=service --no-legend --no-pager --plain | sed 's/^/file /'
  systemctl list-units --all --type=service --no-legend --no-pager --plain | sed 's/^/unit /'
elif command -v rc-status >/dev/null 2>&1; then
  rc-status --all --servicelist 2>/dev/null | sed -n 's/^ *\\([^ ]*\\) *\\[ *\\([a-z]*\\).*/openrc \\1 \\2/p'
else
  echo 'services can be listed of systemd and OpenRC' >&2
  exit 1
fi`,
)

interface Service {
  readonly name: string
  readonly source: string
  readonly state: string
  readonly status: string
}

/** Maps systemd's LOAD, ACTIVE and SUB columns to Ansible's service state. */
function stateOf(load: string, active: string, sub: string): string {
  if (load === 'not-found') return 'stopped'
  if (active === 'failed' || sub === 'failed') return 'failed'
  return sub === 'running' ? 'running' : 'stopped'
}

export function readServices(lines: readonly string[]): Record<string, Service> {
  const services = new Map<string, Service>()
  for (const line of lines) {
    const [kind, name = '', second = '', third = '', fourth = ''] = line.trim().split(/\s+/)
    if (name === '') continue
    const known = services.get(name) ?? { name, source: 'systemd', state: 'inactive', status: 'unknown' }
    if (kind === 'file') services.set(name, { ...known, status: second })
    else if (kind === 'openrc')
      services.set(name, {
        name,
        source: 'openrc',
        state: second === 'started' ? 'running' : 'stopped',
        status: 'unknown',
      })
    else {
      const status = second === 'not-found' ? 'not-found' : known.status
      services.set(name, { ...known, status, state: stateOf(second, third, fourth) })
    }
  }
  return Object.fromEntries(services)
}

/** Lists the services of a host. */
export const serviceFacts = defineModule({
  name: 'service_facts',
  doc: {
    summary: 'List the services as facts',
    description:
      'Sets `facts.services` (in Jinja `ansible_facts.services`): for each unit, such as `ssh.service`, its state (running, stopped, failed, inactive) and status (enabled, disabled, static, masked, …).',
    examples: ['- name: List the services\n  service_facts:'],
  },
  args: z.strictObject({}),
  async probe(host) {
    const { stdout } = await host.query(script({}))
    return readServices(stdout.toString('utf8').split('\n'))
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, services) => ({ facts: { services }, ansible_facts: { services } }),
})
