import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { parseK3s } from '../../lab/k3s-releases.js'
import { options } from '../driver/options.js'
import { createWithSecrets } from './encrypted.js'
import { patiently } from './manifests.js'
import type { Site } from './site.js'

/** Returns the name of busybox in the images of the oldest release. */
function busybox(): string {
  const dir = join(options.k3s, parseK3s(options.k3s).versions[0]!)
  const images = readdirSync(dir).find((name) => name.startsWith('k3s-airgap-images'))!
  return /[^"]*busybox:[^"]*/.exec(
    String(execFileSync('tar', ['-xOf', join(dir, images), 'manifest.json'])),
  )![0]
}

const create = (site: Site): Promise<void> =>
  createWithSecrets(
    site,
    { k3s_disable: ['metrics-server', 'local-storage'], k3s_traefik_values: { deployment: { replicas: 0 } } },
    busybox(),
  )

/** One run removes the values of Traefik, and disables it together with its load balancer. */
async function disableTraefik(site: Site): Promise<void> {
  const service = () => site.kubectl('get service/traefik -n kube-system --ignore-not-found -o json')
  await expect.poll(service, patiently).toContain('load-balancer-cleanup')
  const output = await site.apply({})
  expect(output).toContain('the deletion of Service kube-system/traefik hangs')
  expect(output).not.toMatch(/waiting for chart traefik|is not installed yet/)
  await expect.poll(service, patiently).toContain('deletionTimestamp')
  const [, remedy] = /Service kube-system\/traefik.*?kubectl (patch .*?}}')/.exec(
    await site.run(0, ['status']),
  )!
  await site.kubectl(remedy!)
  await expect.poll(() => site.kubectl('get helmcharts -A -o name'), patiently).not.toContain('traefik')
  await site.expectEmptyPlan()
  expect(await site.uids('secret/tsplay-values-shop -n kube-system')).toEqual([])
}

export const secretsSteps = { create, disableTraefik }
