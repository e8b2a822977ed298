import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { hasCgroupV1 } from '../../lab/inventory.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { failures, play, readInventory, writeInventory } from '../../lab/roles/play.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const freshHosts = () => Promise.all(['server-1', 'agent-1'].map((host) => lab.fresh(host)))

function inventory(version: string, kubeletArgs: readonly string[]): string {
  const data = readInventory(lab)
  const { children, vars } = data.k3s_cluster
  children.server.hosts = { 'server-1': children.server.hosts['server-1']! }
  children.agent.hosts = { 'agent-1': children.agent.hosts['agent-1']! }
  const config = { 'kubelet-arg': kubeletArgs }
  Object.assign(vars, {
    k3s_version: version,
    airgap_dir: join(lab.dir, 'k3s', version),
    server_config_yaml: config,
    agent_config_yaml: config,
  })
  return writeInventory(lab, 'cgroup-v1', data)
}

beforeAll(freshHosts)
afterAll(freshHosts)

it.runIf(hasCgroupV1())(
  'upgrade.yaml applies the setting that v1.35 needs on cgroup v1, and no other',
  async () => {
    expect(failures(await play(inventory('v1.34.2+k3s1', ['v=1']), 'cluster'))).toBe('')
    expect(failures(await play(inventory('v1.35.0+k3s1', ['v=1']), 'upgrade'))).toContain('cgroup v1')

    const allowed = inventory('v1.35.0+k3s1', ['v=2', 'fail-cgroupv1=false'])
    const checked = await play(allowed, 'upgrade', '--check')
    expect(checked.output).toContain('kubelet-arg+: (not set) → fail-cgroupv1=false')
    expect(failures(await play(allowed, 'upgrade'))).toBe('')
    expect((await k3s.kubectl('server-1', 'get nodes')).match(/ Ready .* v1\.35\.0/g)).toHaveLength(2)
    const settings = async () =>
      (await k3s.sh('agent-1', 'cd /etc/rancher/k3s && grep -r -e v=. -e cgroupv1 .')).text
    expect(await settings()).toContain('v=1')

    expect(failures(await play(allowed, 'cluster'))).toBe('')
    expect(await settings()).toMatch(/^\S+config\.yaml:.*v=2\n\S+config\.yaml:.*cgroupv1=false\n$/)
  },
)
