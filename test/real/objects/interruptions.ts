import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect } from 'vitest'
import { charts } from './charts.js'
import { manifests, patiently } from './manifests.js'
import { hook, idlePod, map, object } from './samples.js'
import type { Site } from './site.js'

/** Helm waits for this hook until `endGate`. */
export const gate = (name: string, value = '1') =>
  object(
    'v1',
    'Pod',
    name,
    { spec: idlePod },
    {
      labels: { [name]: value },
      annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade', 'helm.sh/hook-weight': '1' },
    },
  )

export async function awaitGate(site: Site, name: string, value = '1'): Promise<void> {
  await expect
    .poll(() => site.uids(`pod -l ${name}=${value}`), { ...patiently, timeout: 400_000 })
    .toHaveLength(1)
}

export const endGate = (site: Site, name: string, phase = 'Succeeded'): Promise<string> =>
  site.patch(`pod ${name} --subresource=status`, { status: { phase } })

/** After Ctrl-C, the running chart ends, and no other chart, retry or deletion starts. */
export async function interruptedCharts(site: Site): Promise<void> {
  await site.apply(manifests(map('spared')))
  site.request(
    charts(
      site.chart('broken', [hook('broken'), map('in_valid')]),
      site.chart('running', [gate('running'), map('running')]),
      site.chart('next', [hook('next')]),
    ),
  )
  const { program, command, dir } = site.place
  const child = spawn(process.execPath, [program, ...command, '-i', site.inventory, '--output', 'plain'], {
    cwd: dir,
  })
  const closed = once(child, 'close')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  try {
    await awaitGate(site, 'running')
    // Without a terminal, `tsplay apply` names only a long wait.
    await expect.poll(() => output, patiently).toContain('waiting for chart running')
  } finally {
    child.kill('SIGINT')
  }
  await expect.poll(() => output, patiently).toContain('interrupted')
  await endGate(site, 'running')
  expect((await closed)[0], output).toBe(130)
  expect(output.replace(/\s+/g, ' ')).toMatch(
    /broken has failed.*next was not started.*not deleted: ConfigMap default\/spared/i,
  )
  await expect.poll(() => site.uids('cm/running cm/spared'), patiently).toHaveLength(2)
  expect([await site.helmRuns('broken'), await site.helmRuns('next')]).toEqual([1, 0])
  await site.apply({})
  expect(await site.uids('cm/running cm/spared')).toEqual([])
}
