import { expect, it, onTestFinished } from 'vitest'
import {
  awaitStatus,
  expectStop,
  kubectl,
  localFile,
  pidsOf,
  run,
  serverDir,
  sh,
  statusOf,
} from './cluster.js'

/** Returns a hook that runs a script on a host. The run waits for a hook, so the fault comes at a known point. */
const hook = (host: string, script: string): string =>
  localFile('hook.yaml', JSON.stringify([{ shell: { cmd: script }, delegate_to: host }]))

function losingServer(name: string): string {
  onTestFinished(async () => {
    await sh(name, 'systemctl start k3s')
    await awaitStatus(name, 'Ready')
  })
  return hook(name, 'systemctl stop k3s')
}

export function afterThePlan(): void {
  it.each([
    ['during its hook or drain', 'cluster_before_node', 'server-1'],
    ['before its turn', 'cluster_after_node', 'server-2'],
  ])('a server keeps running if another dies %s', async (_, point, spared) => {
    const before = await pidsOf(spared)
    const vars = { rotate: true, k3s_spare_timeout: 1, [point]: losingServer('server-3') }
    const result = await run('certificates', { vars })
    expect(await pidsOf(spared)).toEqual(before)
    expectStop(result, 'quorum.yaml')
  })

  it('no other node restarts if the first server does not load a new key', async () => {
    const before = await pidsOf('server-2')
    const key = `${serverDir}/tls/service.key`
    onTestFinished(async () => void (await sh('server-1', `cp -p /root/service.key ${key}`)))
    const vars = {
      service_account_key: true,
      cluster_after_node: hook('server-1', `cp -p ${key} /root/; echo >>${key}`),
    }
    expectStop(await run('certificates', { vars }), 'first-ca.yaml')
    expect(await pidsOf('server-2')).toEqual(before)
  })

  it('a server does not leave if another dies', async () => {
    const before = await pidsOf('server-3')
    const vars = { node: 'server-3', k3s_spare_timeout: 1, cluster_before_node: losingServer('server-2') }
    const result = await run('remove-node', { vars })
    expect(await pidsOf('server-3')).toEqual(before)
    expectStop(result, 'quorum.yaml')
    expect(await statusOf('server-3')).toBe('Ready')
  })

  it('a node does not leave if it gets a volume', async () => {
    const path = '/var/lib/rancher/k3s/storage/pvc-orders_shop_orders'
    const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['agent-2'] }]
    const volume = {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'pvc-orders' },
      spec: {
        claimRef: { namespace: 'shop', name: 'orders' },
        local: { path },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      },
    }
    await sh('agent-2', `mkdir -p ${path}; echo paid >${path}/invoice`)
    const before = await pidsOf('agent-2')
    const create = hook('server-1', `echo '${JSON.stringify(volume, null, 1)}' | k3s kubectl apply -f -`)
    const result = await run('remove-node', { vars: { node: 'agent-2', cluster_before_node: create } })
    expect(await sh('agent-2', `cat ${path}/invoice`)).toBe('paid')
    expect([await pidsOf('agent-2'), await statusOf('agent-2')]).toEqual([before, 'Ready'])
    expectStop(result, 'kube_cluster/tasks/volumes/leaving.yaml')
    await kubectl('delete persistentvolume pvc-orders')
  })
}
