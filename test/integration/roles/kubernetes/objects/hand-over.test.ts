import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { charts } from '../../../../real/objects/charts.js'
import { revisionOf } from '../../../../real/objects/gitops.js'
import { handOverCases } from '../../../../real/objects/hand-over.js'
import { loginCases } from '../../../../real/objects/logins.js'
import { manifests, patiently } from '../../../../real/objects/manifests.js'
import { crd, custom, map, webhook, workload } from '../../../../real/objects/samples.js'
import { kubernetesTools } from '../../../../support/api-server.js'
import { applyPlaybook, server, site, useSite } from './site.js'

useSite()

test.each(Object.entries({ ...handOverCases, ...loginCases }))('%s', (_name, run) => run(site))

/** Plays an operator that starts some time after an object exists. */
async function after(object: string, action: () => Promise<unknown>): Promise<void> {
  await expect.poll(() => site.uids(object), patiently).toHaveLength(1)
  await sleep(6000)
  await action()
}

/** Plays an operator that registers its CRD at the worst time: after the dry runs of a chart, and before Helm. */
function registerBeforeHelm(chart: string, definition: object): void {
  const kubectl = `${kubernetesTools}/server/bin/kubectl --kubeconfig ${server.env.KUBECONFIG}`
  const file = site.write('late/crd.json', JSON.stringify(definition))
  const wrapper = `#!/bin/sh
case " $* " in
  *--dry-run*) ;;
  *' upgrade '*'${chart} '*) ${kubectl} apply -f ${file} >&2 && ${kubectl} wait --for condition=Established -f ${file} >&2 ;;
esac
exec ${kubernetesTools}/helm4/bin/helm "$@"
`
  chmodSync(site.write('late/bin/helm', wrapper), 0o755)
  site.write('apply.yaml', applyPlaybook(join(site.place.dir, 'late')))
}

test('a chart waits for a CRD and a webhook of its operator, and Helm runs once', async () => {
  const {
    webhooks: [check],
    ...head
  } = Object(webhook('starting', ''))
  const rules = [{ apiGroups: ['lab.example'], apiVersions: ['v1'], operations: ['*'], resources: ['pools'] }]
  const postInstall = map('post-install', '1', { annotations: { 'helm.sh/hook': 'post-install' } })
  const vars = charts(
    site.chart('starting', [{ ...head, webhooks: [{ ...check, rules }] }]),
    site.chart('pools', [custom('Pool', 'a'), postInstall]),
  )
  registerBeforeHelm('pools', crd('Pool'))
  await Promise.all([
    site.apply({ ...vars, cluster_addons_wait_timeout: 120 }),
    after('validatingwebhookconfiguration/starting', () => site.create(crd('Pool'))),
    after('crd/pools.lab.example', () => site.kubectl('delete validatingwebhookconfiguration/starting')),
  ])
  expect([await revisionOf(site, 'pools'), (await site.uids('pool/a cm/post-install')).length]).toEqual([
    1, 2,
  ])
})

test('a manifest whose CRD does not come names its kind, and the unready operator', async () => {
  const vars = manifests(workload('Deployment', 'registrar', { replicas: 1 }), custom('Late', 'a'))
  expect(await site.fails({ ...vars, cluster_addons_wait_timeout: 1 })).toMatch(
    /Check the kind Late.*Not ready: Deployment default\/registrar/,
  )
})
