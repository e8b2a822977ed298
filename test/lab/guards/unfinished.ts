import { expect, it } from 'vitest'
import {
  awaitStatus,
  expectStop,
  kubectl,
  localFile,
  notReady,
  pidsOf,
  run,
  sh,
  succeed,
  withFaults,
} from './cluster.js'

const record = '/etc/rancher/k3s/.tsplay-loaded'
const args = ['--yes', '--limit=agent-1,agent-2']
const brief = [...args, '--output=plain']

export function unfinished(): void {
  it('a NotReady node gets a warning, and fails the run only if its check has not passed', async () => {
    await withFaults('agent-1', notReady, async () => {
      await awaitStatus('agent-1', 'NotReady')
      expect((await succeed('apply', { args })).output).toMatch(/agent-1 is NotReady.*No changes/s)
      await kubectl('label node agent-1 unfinished.tsplay.dev/ready=true')
      for (const command of ['apply', 'tsplay scale'])
        expect((await run(command, { args: ['--yes'], vars: { k3s_ready_timeout: 1 } })).code).toBe(2)
      expect(await kubectl('get node agent-1 -o json')).toContain('unfinished')
    })
    expect((await succeed('apply', { args: brief })).output).toContain('✔ 1. check agent-1')
    expect(await kubectl('get node agent-1 -o json')).not.toContain('unfinished')
  })

  it('compares the cgroup drivers of a node that an earlier run has only started', async () => {
    await sh('agent-1', `sed -i s/^ready/started/ ${record}`)
    const vars = {
      k3s_drivers_may_differ: true,
      cgroup_effective: { runtime: 'systemd', kubelet: 'cgroupfs' },
    }
    expectStop(await run('cluster', { vars, args: ['--limit=agent-1'] }), 'agree.yaml')
    await sh('agent-1', `grep ^started ${record}; sed -i s/^started/ready/ ${record}`)
  })

  it('a restart that is no longer needed gets no tick', async () => {
    for (const host of ['agent-1', 'agent-2'])
      await sh(host, `cp ${record} /root/loaded; sed -i 1s/^./x/ ${record}`)
    const hook = localFile('hook.yaml', `- { command: cp /root/loaded ${record}, delegate_to: agent-2 }`)
    const before = await pidsOf('agent-2')
    const { output } = await succeed('apply', { args: brief, vars: { cluster_after_node: hook } })
    expect(await pidsOf('agent-2')).toEqual(before)
    expect(output).toContain('2. restart agent-2')
    expect(output.match(/✔ \d/g)).toEqual(['✔ 1'])
  })
}
