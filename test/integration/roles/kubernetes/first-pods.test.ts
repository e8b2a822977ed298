import { expect, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

const { run, kubectl, get } = useApiServer()

const namespace = '--namespace=kube-system'

test.each(shellNames)('k3s_wake_pods annotates only a waiting pod of k3s, under %s', async (shell) => {
  const spec = { nodeName: shell, serviceAccountName: shell }
  await kubectl('create', 'serviceaccount', shell, namespace)
  const labels = { dns: 'k8s-app=kube-dns', web: 'app=web', helm: 'helmcharts.helm.cattle.io/chart=traefik' }
  for (const [name, label] of Object.entries(labels)) {
    const overrides = `--overrides=${JSON.stringify({ spec })}`
    await kubectl('run', `${name}-${shell}`, namespace, '--image=x', `--labels=${label}`, overrides)
  }
  const running = JSON.stringify({ status: { phase: 'Running' } })
  await kubectl(
    'patch',
    `pod/helm-${shell}`,
    namespace,
    '--subresource=status',
    '--type=merge',
    '-p',
    running,
  )

  const { fields } = await run('k3s_wake_pods', { nodes: [shell], kubectl: 'kubectl', timeout: 2 }, { shell })
  expect(fields.waiting).toEqual([`dns-${shell}`])
  const isWoken = async (name: string): Promise<boolean> =>
    'tsplay.dev/woken' in ((await get(`pod/${name}-${shell} ${namespace}`)).metadata.annotations ?? {})
  expect(await Promise.all(Object.keys(labels).map(isWoken))).toEqual([true, false, false])
})
