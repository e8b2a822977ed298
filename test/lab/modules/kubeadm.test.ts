import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { localController } from '../../support/cases.js'
import { temporaryFolder } from '../../support/playbook.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { runOn } from './converge.js'
import type { LabModuleHost } from './hosts.js'
import { connectWithShell, shellNames } from './shells.js'

// Tests the scripts of the kubeadm modules on a host without a cluster. test/real/kubeadm uses a real cluster.
let lab: Lab
let host: LabModuleHost

const step = (script: string, args: object) =>
  runOn(
    host,
    'kubeadm_step',
    { src: 'step.sh', installation: { bin: '/usr/local/bin', timeout: 2 }, ...args },
    true,
    localController(temporaryFolder({ 'step.sh': script })),
  )
const state = async () => (await lab.exec('server-1', 'sudo cat /etc/kubernetes/tsplay/state')).stdout

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh('server-1')
  await lab.install('server-1', 'curl')
})
afterAll(() => lab.fresh('server-1'))

describe.each(shellNames)('under %s', (shell) => {
  beforeAll(async () => {
    host = await connectWithShell(lab, 'server-1', shell)
  })
  afterAll(() => host.close())

  test('kubeadm_step records a result only after its script has succeeded', async () => {
    const records = { before: { begun: 'join', fixed: null }, after: { begun: null, fixed: '{"a":"$b c"}' } }
    await expect(step('echo "$1"; false; echo later', { ...records, argv: ["it's broken"] })).rejects.toThrow(
      /it's broken$/,
    )
    expect(await state()).toBe('begun join\n')
    await step('wait_for_components; is_stopped etcd', records)
    expect(await state()).toBe('fixed {"a":"$b c"}\n')
  })

  test('kubeadm_step times out while waiting', () =>
    expect(step('wait_until "it works" false', {})).rejects.toThrow(/waited 2 s until it works/))

  test('kubeadm_quorum fails if etcd does not respond, but tolerates a stopped local member', async () => {
    const node = { name: 'server-1', addresses: [] }
    await expect(runOn(host, 'kubeadm_quorum', node, true)).rejects.toThrow(/etcd is unreachable/)
    await runOn(host, 'kubeadm_quorum', { ...node, local: true }, true)
  })

  test('kubeadm_cluster_settings and kubeadm_node_settings report settings that cannot be read', async () => {
    await expect(
      runOn(host, 'kubeadm_cluster_settings', { kubectl: 'false', bin: '/usr/bin' }, true),
    ).rejects.toThrow(/exit code 1/)
    const empty = {
      cluster: { networking: { serviceSubnet: '10.96.0.0/12' } },
      proxy: {},
      addons: {},
      nodes: [],
    }
    const cluster = { ...empty, defaults: { kubelet: {}, proxy: {} } }
    const { fields } = await runOn(host, 'kubeadm_node_settings', { cluster }, true)
    expect(fields.obstacles).toContain('the unit kubelet does not start a kubelet directly')
  })

  test('kubeadm_setting_changes compares the files of the node', async () => {
    const dest = '/etc/kubernetes/tsplay/patches/etcd000+strategic.yaml'
    await step(`mkdir -p /etc/kubernetes/tsplay/patches && echo 'spec: { priority: 1 }' >${dest}`, {})
    const files = [{ dest, content: 'spec: { priority: 2 }' }]
    expect((await runOn(host, 'kubeadm_setting_changes', { files }, true)).fields.settings).toEqual([
      { name: 'patch etcd.spec.priority', before: '1', after: '2' },
    ])
  })

  test('kubeadm_cluster_info and kubeadm_leave report an unreachable cluster', async () => {
    expect((await runOn(host, 'kubeadm_cluster_info', { kubectl: 'false' }, true)).fields.answered).toBe(
      false,
    )
    const nodes = [true, false].map((server) => ({ name: `server-${server}`, addresses: [], server }))
    const { fields } = await runOn(host, 'kubeadm_leave', { nodes, kubectl: 'false', timeout: 1 }, true)
    expect(fields.nodes).toMatchObject([
      { outcome: 'kept', reason: expect.stringContaining('etcd is unreachable') },
      { outcome: 'kept' },
    ])
  })
})
