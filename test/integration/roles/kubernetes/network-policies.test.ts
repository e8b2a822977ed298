import { expect, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

const { run, kubectl } = useApiServer()

test.each(shellNames)('kubeadm_policy_plan keeps the choice of a cluster, under %s', async (shell) => {
  const converge = async (args: object): Promise<boolean> => {
    const given = { image: 'example.com/enforcer:v1', kubectl: 'kubectl', ...args }
    const { fields } = await run('kubeadm_policy_plan', given, { shell })
    for (const state of ['present', 'absent'])
      if (Object(fields[state]).length > 0)
        await run('k8s_manifest', { definition: fields[state], state, kubectl: 'kubectl' }, { shell })
    return JSON.stringify(await kubectl('get', 'daemonsets', '-A', '-o', 'name')).includes('network-policies')
  }
  const results: boolean[] = []
  for (const args of [{}, { creates: true }, {}, { wanted: false }, {}]) results.push(await converge(args))
  expect(results).toEqual([false, true, true, false, false])
})
