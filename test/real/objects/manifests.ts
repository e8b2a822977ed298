import { expect } from 'vitest'
import { claim, crd, custom, database, driver, map, object, workload } from './samples.js'
import { documents, type Site } from './site.js'

export const patiently = { timeout: 120_000, interval: 1000 }

export const manifests = (...items: unknown[]) => ({ cluster_manifests: items })

async function ownedClaims(site: Site): Promise<void> {
  await site.apply(manifests(crd('Store'), custom('Store', 'one'), database('logs')))
  const [uid] = await site.uids('store/one')
  await site.create(
    claim('of-store', '1Mi', {
      ownerReferences: [{ apiVersion: 'lab.example/v1', kind: 'Store', name: 'one', uid }],
    }),
  )
  await expect.poll(() => site.kubectl('get pvc data-logs-0 -o json'), patiently).toContain('ownerReferences')
  const all = 'store/one sts/logs pvc/of-store pvc/data-logs-0'
  expect(await site.fails(manifests(crd('Store'), custom('Store', 'one'), database('logs', 0)))).toContain(
    'scaling down would delete PersistentVolumeClaim default/data-logs-0',
  )
  const output = await site.apply(manifests(crd('Store')))
  for (const name of ['of-store', 'data-logs-0'])
    expect(output).toContain(`To delete it with PersistentVolumeClaim default/${name}`)
  expect(await site.uids(all)).toHaveLength(4)
  await site.discard(manifests(crd('Store')))
  await expect.poll(() => site.uids(all), patiently).toEqual([])
}

async function clusterScope(site: Site): Promise<void> {
  const file = site.write(
    'scope.yaml',
    documents(crd('Zone', 'Cluster'), custom('Zone', 'north'), driver('disks')),
  )
  await site.apply(manifests(file))
  const before = await site.uids('zone/north csidriver/disks')
  await site.discard(manifests({ file, namespace: 'kube-public' }))
  expect([before.length, await site.uids('zone/north csidriver/disks')]).toEqual([2, before])
  expect(await site.discard(manifests(custom('Zone', 'north')))).toContain(
    'would take the requested Zone north',
  )
  expect(await site.uids('zone/north csidriver/disks')).toEqual([before[0]])
}

async function foreignObjects(site: Site): Promise<void> {
  await site.create(map('edited'), map('unwanted'))
  await site.apply(
    manifests(...['edited', 'recreated', 'marked', 'handed', 'own'].map((name) => map(name, '2'))),
  )
  await site.kubectl('delete cm recreated')
  await site.create(map('recreated'))
  await site.kubectl('annotate cm marked argocd.argoproj.io/tracking-id=shop')
  const output = await site.apply(
    manifests(
      { objects: [map('handed')], state: 'unmanaged' },
      { objects: [map('unwanted')], state: 'absent' },
    ),
  )
  expect(output).toContain('forget ConfigMap default/edited (it stays: tsplay did not create it)')
  expect(output).toContain('forget ConfigMap default/marked (it stays: Argo CD manages it)')
  site.request({})
  await site.expectEmptyPlan()
  expect(await site.uids('cm/edited cm/recreated cm/marked cm/handed')).toHaveLength(4)
  expect(await site.uids('cm/own cm/unwanted')).toEqual([])
}

async function missingInput(site: Site): Promise<void> {
  site.write('all/a.yaml', documents(map('of-yaml')))
  site.write('all/b.json', JSON.stringify(map('of-json')))
  site.write('all/notes.txt', 'no manifest')
  site.write('none/notes.txt', '')
  await site.apply(manifests('all'))
  site.write('all/a.yaml', '')
  expect(await site.fails(manifests('all'))).toContain('a.yaml is empty, but had objects')
  expect(await site.fails(manifests('none'))).toContain('has no .yaml, .yml or .json file')
  expect(await site.apply(manifests(), '--check')).toContain('requests none of the recorded objects')
  expect(await site.uids('cm/of-yaml cm/of-json')).toHaveLength(2)
}

async function rejections(site: Site): Promise<void> {
  await site.apply(manifests(map('first'), workload('Deployment', 'web')))
  const invalid = [
    workload('Deployment', 'web', {}, 'other'),
    object('v1', 'ConfigMap', 'typo', { dta: {} }, { namespace: 'new' }),
    map('homeless', '1', { namespace: 'nowhere' }),
    object('apps/v1', 'Deploymnt', 'web'),
  ]
  const output = await site.fails({
    ...manifests(map('first', '2'), ...invalid),
    cluster_namespaces: { new: {} },
  })
  for (const cause of [
    'field is immutable',
    'unknown field "dta"',
    'namespaces "nowhere" not found',
    'no matches for kind "Deploymnt"',
  ])
    expect(output).toContain(cause)
  expect([(await site.get('cm/first')).data.value, await site.uids('ns/new')]).toEqual(['1', []])
}

async function kubectlSyntax(site: Site): Promise<void> {
  const text = (name: string) =>
    `apiVersion: lab.example/v1\nkind: Sample\nmetadata: { name: ${name} }\nspec:\n  a: [1234:1, 22:00, 0o644, 0644, 089, 1e+06, 1_000, 0x1F, .5, y, No, 2027-01-01, !!str 1, "1", 9007199254740993]\n  on: &b { c: 1, d: 1 }\n  e: { <<: *b, d: 2 }\n`
  const list = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleList',
    items: [{ metadata: { name: 'Listed_Role' } }],
  }
  site.write(
    'repository/large.yaml',
    documents(list, ...[1, 2, 3, 4].map((at) => map(`large-${at}`, 'x '.repeat(350_000)))),
  )
  const stored = (name: string) => site.kubectl(`get sample ${name} -o jsonpath={.spec}`)
  await site.apply(
    manifests(crd('Sample'), site.write('syntax.yaml', text('ours')), `${site.place.repo}/large.yaml`),
  )
  expect(await site.uids('role/Listed_Role')).toHaveLength(1)
  await site.expectEmptyPlan()
  await site.place.kubectl('apply -f -', text('theirs'))
  expect(await stored('ours')).toBe(await stored('theirs'))
}

async function unreadyWorkloads(site: Site): Promise<void> {
  const scaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'stuck', {
    spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'stuck' } },
  })
  const vars = (replicas: number) => ({
    ...manifests(workload('Deployment', 'stuck', { replicas }), scaler),
    cluster_addons_wait_timeout: 2,
  })
  const output = await site.apply(vars(1))
  expect(output).toContain('not ready after 1 s: Deployment default/stuck')
  expect(output).toContain('each run resets the replicas of Deployment default/stuck')
  const failed = await site.fails({ ...vars(2), cluster_addons_wait: true })
  expect(failed).toContain('not ready after 2 s: Deployment default/stuck')
  // Only a playbook prints a recap.
  site.request({ ...vars(3), cluster_addons_wait: true })
  expect(await site.run(2, ['apply.yaml'])).toContain('1 change on 1 of 1 host, 1 of 1 host failed')
}

export const manifestCases = {
  ownedClaims,
  clusterScope,
  foreignObjects,
  missingInput,
  rejections,
  kubectlSyntax,
  unreadyWorkloads,
}
