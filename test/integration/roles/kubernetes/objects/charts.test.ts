import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkCases } from '../../../../real/objects/chart-checks.js'
import { chartCases, charts } from '../../../../real/objects/charts.js'
import { awaitGate, gate, interruptedCharts } from '../../../../real/objects/interruptions.js'
import { randomEdits } from '../../../../real/objects/random.js'
import { map } from '../../../../real/objects/samples.js'
import { documents } from '../../../../real/objects/site.js'
import { kubernetesTools } from '../../../../support/api-server.js'
import { applyPlaybook, server, site, useSite } from './site.js'

useSite()

test.each(Object.entries({ ...chartCases, ...checkCases, interruptedCharts }))('%s', (_name, run) =>
  run(site),
)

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

test('random edits with Helm 3 match the model', () => {
  site.write('apply.yaml', applyPlaybook('helm3'))
  return randomEdits(
    site,
    Number(process.env.TSPLAY_RANDOM_STEPS ?? 8),
    Number(process.env.TSPLAY_RANDOM_SEED ?? 1),
  )
})
