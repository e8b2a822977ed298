import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { k8sWait } from '../../../../roles/kube_common/library/k8s_wait.js'
import { HostError } from '../../../../runner/modules/kit/module.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'

/** A fake kubectl for a node whose kubelet last reported at noon. */
const kubectl = `#!/bin/sh
echo 'v1.34.3+k3s1 MemoryPressure=False Ready=True EtcdIsVoter=True 2026-12-23T12:00:00Z'
`

const noon = Date.parse('2026-12-23T12:00:00Z') / 1000

test('ignores a node status that was reported before the restart', async () => {
  const folder = temporaryFolder({ kubectl })
  chmodSync(join(folder, 'kubectl'), 0o755)
  const probe = (args: object) =>
    k8sWait.probe(
      localHost(['sh']),
      k8sWait.args.parse({ node: 'server-1', ready: true, kubectl: join(folder, 'kubectl'), ...args }),
    )
  expect(await probe({})).toEqual({
    met: true,
    seen: 'v1.34.3+k3s1 MemoryPressure=False Ready=True EtcdIsVoter=True',
  })
  expect(await probe({ since: noon, voter: true })).toMatchObject({ met: true })
  expect(await probe({ since: noon + 1 })).toEqual({
    met: false,
    seen: 'the kubelet of server-1 has not reported since its restart',
  })
})

test('`since` requires `ready`', () => {
  const { error } = k8sWait.args.safeParse({ node: 'a', absent: true, since: noon })
  expect(error?.issues[0]?.message).toBe('since needs ready: true')
})

test('treats a timed-out check as an unmet condition, and a lost connection as an error', async () => {
  const probeWithError = (kind: HostError['kind']) =>
    k8sWait.probe(
      { ...localHost(['sh']), query: () => Promise.reject(new HostError(kind, kind)) },
      k8sWait.args.parse({ api: true }),
    )
  expect(await probeWithError('timedOut')).toMatchObject({ met: false })
  await expect(probeWithError('lost')).rejects.toThrow('lost')
})
