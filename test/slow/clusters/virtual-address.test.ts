import { afterAll, beforeAll, expect, it } from 'vitest'
import { expectStop, freshHosts, hosts, k3s, lab, run, sh, succeed } from '../../lab/guards/cluster.js'

beforeAll(() => freshHosts(['server-1']))
afterAll(() => freshHosts(['server-1']))

it('apply fails while api_vip does not respond, also without other changes', async () => {
  const address = k3s.address('server-1').replace(/\d+$/, '5')
  const hostVars = Object.fromEntries(hosts.slice(1).map((name) => [name, null]))
  const options = { hostVars, args: ['--yes'], vars: { api_vip: address } }
  await lab.install('server-1', 'iptables')
  await succeed('apply', options)
  await sh('server-1', `iptables -I OUTPUT -d ${address} -j REJECT`)
  expectStop(
    await run('apply', { ...options, vars: { api_vip: address, api_vip_timeout: 1 } }),
    'api_vip/tasks/main.yaml',
  )
  await sh('server-1', 'iptables -D OUTPUT 1')
  expect((await succeed('apply', options)).output).toContain('No changes.')
})
