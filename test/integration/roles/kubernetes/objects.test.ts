import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { runOrThrow } from '../../../lab/run.js'
import { checkCases } from '../../../real/objects/chart-checks.js'
import { chartCases, charts } from '../../../real/objects/charts.js'
import { awaitGate, gate, interruptedCharts } from '../../../real/objects/interruptions.js'
import { manifestCases, manifests } from '../../../real/objects/manifests.js'
import { formerProject, migrateObjects } from '../../../real/objects/migration.js'
import { operatorCases } from '../../../real/objects/operators.js'
import { randomEdits } from '../../../real/objects/random.js'
import { startRepository } from '../../../real/objects/repository.js'
import { map, object } from '../../../real/objects/samples.js'
import { migrateJobs, secondPlanCases } from '../../../real/objects/second-plan.js'
import { documents, Site } from '../../../real/objects/site.js'
import {
  type ApiServer,
  hasKubernetes,
  kubernetesTools,
  startApiServer,
} from '../../../support/api-server.js'

vi.setConfig({ testTimeout: 600_000 })

let server: ApiServer
let site: Site
let repository: Awaited<ReturnType<typeof startRepository>>

const playbook = (...tasks: object[]) => JSON.stringify([{ hosts: 'server', gather_facts: false, tasks }])

/** Runs the role as apply.yaml does on a server of kubeadm. */
function applyPlaybook(helm: string): string {
  const kubectl = [
    'env',
    `HOME=${server.home}`,
    `KUBECONFIG=${server.env.KUBECONFIG}`,
    join(kubernetesTools, 'server/bin/kubectl'),
  ]
  const vars = {
    kube_applies: true,
    k3s_disabled: [],
    kube_kubectl: kubectl.join(' '),
    kube_kubectl_argv: kubectl,
    k3s_addons_speaker: 'local',
    k3s_addons_helm: {
      kubeconfig: server.env.KUBECONFIG,
      binary_path: join(kubernetesTools, helm, 'bin/helm'),
    },
  }
  site.write(
    'status.yaml',
    playbook(
      { kube_failed_charts: { controller: false, kubectl: vars.kube_kubectl }, register: 'found' },
      { debug: { msg: '<%= found.problems %>' } },
    ),
  )
  return playbook(
    { set_fact: vars },
    {
      block: [{ include_role: { name: 'kube_addons', tasks_from: 'objects' } }],
      environment: { HOME: server.home },
    },
    { import_role: { name: 'kube_plan' } },
  )
}

beforeAll(async () => {
  if (!hasKubernetes) return
  server = await startApiServer({ controllers: true })
  repository = await startRepository(join(server.home, 'site/repository'), '127.0.0.1')
  const vars = { distribution: 'kubeadm', ansible_connection: 'local', cluster_addons_wait_timeout: 20 }
  const group = { children: { server: { hosts: { local: {} } } }, vars }
  site = new Site({
    ...{ dir: join(server.home, 'site'), isK3s: false, repo: repository.url, group, command: ['apply.yaml'] },
    program: resolve(import.meta.dirname, '../../../../dist/runner/cli.cjs'),
    kubectl: async (words, input) =>
      execFileSync('kubectl', words.replaceAll("'", '').split(' '), {
        env: server.env,
        input,
        encoding: 'utf8',
        stdio: 'pipe',
      }),
  })
  await site.create(
    object('v1', 'Node', 'idle', { status: { conditions: [{ type: 'Ready', status: 'True' }] } }),
  )
})

beforeEach(async ({ skip }) => {
  skip(!hasKubernetes, 'no kube-apiserver: run scripts/setup-kubernetes.sh, which needs micromamba')
  site.write('apply.yaml', applyPlaybook('helm4'))
  await site.forgetAll()
})

afterAll(async () => {
  repository?.close()
  await server?.stop()
})

test.each(
  Object.entries({
    ...manifestCases,
    ...chartCases,
    ...checkCases,
    ...operatorCases,
    ...secondPlanCases,
    interruptedCharts,
  }),
)('%s', (_name, run) => run(site))

const applyFormer = (commit: '2eb7145b' | 'd93b57fd') => (vars: object) => {
  site.request(vars)
  site.write(`${commit}/apply.yaml`, applyPlaybook('helm4'))
  return site.run(0, ['apply.yaml'], formerProject(site, ['roles/kube_addons'], commit))
}

test('a record of format 1 is migrated', () => migrateObjects(site, applyFormer('2eb7145b')))

test('a record of 0.6.0 is migrated without a run of a Job or of Helm', () =>
  migrateJobs(site, applyFormer('d93b57fd')))

test('the plan fails for a missing chart, and for one that does not render', async () => {
  site.request(
    charts(
      site.chart('typo', [], { chart: 'ecko' }),
      site.chart('strict', [], { values: { error: 'needs a host' } }),
      { name: 'path', chart: './nowhere' },
    ),
  )
  expect(await site.run(2, ['plan'])).toMatch(
    /typo cannot be .*ecko.*strict cannot be .*needs a host.*path cannot be .*nowhere/,
  )
})

test('the remedy for a killed Helm works', async () => {
  const values = site.write('killed.json', JSON.stringify({ objects: [gate('killed')] }))
  const words = ['install', 'killed', join(site.place.dir, 'repository/echo'), '-f', values]
  const helm = spawn(join(kubernetesTools, 'helm4/bin/helm'), words, { env: server.env, stdio: 'ignore' })
  await Promise.all([once(helm, 'exit'), awaitGate(site, 'killed').finally(() => helm.kill('SIGKILL'))])
  const vars = charts(site.chart('killed', [map('killed')]))
  const [, remedy] = /is pending-install.*?kubectl (delete secret -n \S+ \S+)/.exec(
    await site.apply(vars, '--check'),
  )!
  await site.kubectl(remedy!)
  await site.apply(vars)
  expect(await site.uids('cm/killed')).toHaveLength(1)
})

test('an edited local chart is upgraded, and can force conflicts', async () => {
  const local = (value: string, more = {}) => {
    site.write('local/Chart.yaml', '{ apiVersion: v2, name: local, version: 1.0.0 }')
    site.write('local/templates/all.yaml', documents(map('local', value)))
    return charts({ name: 'local', chart: join(site.place.dir, 'local'), ...more })
  }
  await site.apply(local('1'))
  await site.kubectl('patch cm local -p {"data":{"value":"theirs"}}')
  expect(await site.fails(local('2'))).toContain('force_conflicts: true')
  await site.apply(local('2', { force_conflicts: true }))
  expect((await site.get('cm/local')).data.value).toBe('2')
  await site.expectEmptyPlan()
})

test('a manifest that changes after the plan is not applied', async () => {
  const file = site.write('late.yaml', documents(map('late')))
  const [play] = JSON.parse(applyPlaybook('helm4'))
  site.write(
    'apply.yaml',
    playbook({ copy: { dest: file, content: documents(map('late', '2')) } }, ...play.tasks),
  )
  site.request(manifests(file))
  expect(await site.run(2, ['apply', '--yes'])).toContain('a manifest has changed since the plan')
  expect(await site.uids('cm/late')).toEqual([])
})

test('random edits with Helm 3 match the model', () => {
  site.write('apply.yaml', applyPlaybook('helm3'))
  return randomEdits(
    site,
    Number(process.env.TSPLAY_RANDOM_STEPS ?? 8),
    Number(process.env.TSPLAY_RANDOM_SEED ?? 1),
  )
})

test('the plan warns of a checkout that lacks the applied commit', async () => {
  const git = (words: string) =>
    runOrThrow('git', `-c user.name=test -c user.email=test@example.com ${words}`.split(' '), {
      cwd: site.place.dir,
    })
  for (const words of ['init', 'commit --allow-empty -m older', 'commit --allow-empty -m newer'])
    await git(words)
  await site.apply(manifests(map('newer')))
  await git('checkout HEAD^')
  expect(await site.apply({}, '--check')).toContain('which this checkout lacks')
  site.write(
    '.git/shallow',
    execFileSync('git', ['rev-parse', 'HEAD'], { cwd: site.place.dir, encoding: 'utf8' }),
  )
  expect(await site.apply({}, '--check')).not.toContain('which this checkout lacks')
})
