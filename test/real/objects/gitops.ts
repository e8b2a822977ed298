import { join } from 'node:path'
import { expect } from 'vitest'
import { runOrThrow } from '../../lab/run.js'
import { kubernetesTools } from '../../support/api-server.js'
import type { Draw } from './edits.js'
import { map } from './samples.js'
import { documents, type Site } from './site.js'

export const helm = async (site: Site, ...words: string[]) =>
  runOrThrow('env', [
    '-i',
    `HOME=${site.place.dir}`,
    join(kubernetesTools, 'helm3/bin/helm'),
    '--kubeconfig',
    await site.place.kubeconfig(),
    ...words,
  ])

/** Imitates Flux: Helm upgrades a release, and its ConfigMap gets the label of a HelmRelease. */
export async function upgradeAsFlux(
  site: Site,
  name: string,
  value: string,
  version = '1.0.0',
): Promise<void> {
  const objects = [map(name, value, { labels: { 'helm.toolkit.fluxcd.io/name': name } })]
  const values = site.write('flux-values.json', JSON.stringify({ objects }))
  await helm(site, 'upgrade', name, join(site.place.dir, `repository/echo-${version}.tgz`), '-f', values)
}

export async function revisionOf(site: Site, name: string): Promise<number> {
  const { items } = await site.get(`secret -l owner=helm,name=${name}`)
  return Math.max(
    0,
    ...items.map(({ metadata }: { metadata: { labels: { version: string } } }) =>
      Number(metadata.labels.version),
    ),
  )
}

export const valueOfMap = async (site: Site, name: string): Promise<string> =>
  (await site.kubectl(`get cm/${name} --ignore-not-found -o jsonpath={.data.value}`)).trim()

/** A chart and a manifest with one ConfigMap each. */
interface Addon {
  readonly name: string
  state: 'present' | 'initial' | 'removed'
  /** The values in the inventory and in the cluster. */
  requested: string
  live: string
  revision: number
}

/** The part of the random edits with `state: initial` and a second manager. */
export class GitOpsModel {
  readonly #addons: Addon[] = []

  constructor(private readonly site: Site) {}

  #listed = (): Addon[] => this.#addons.filter(({ state }) => state !== 'removed')

  /** Adds its items to the variables. */
  extend(vars: { cluster_manifests: unknown[]; cluster_charts: object[] }): object {
    const { site } = this
    const manifests = this.#listed().map(({ name, state, requested }) => ({
      file: site.write(`${name}.yaml`, documents(map(`${name}-file`, requested))),
      state,
    }))
    const charts = this.#listed().map(({ name, state, requested }) =>
      site.chart(name, [map(name, requested)], { state }),
    )
    return {
      ...vars,
      cluster_manifests: [...vars.cluster_manifests, ...manifests],
      cluster_charts: [...vars.cluster_charts, ...charts],
    }
  }

  /** Each returns whether it was possible. */
  readonly edits = {
    bootstrap: ({ name, pick }) => {
      if (this.#listed().length >= 2) return false
      this.#addons.push({
        name: `boot-${name}`,
        state: pick(['present', 'initial'] as const)!,
        requested: name,
        live: name,
        revision: 1,
      })
      return true
    },
    editInitial: ({ name, pick }) => {
      const addon = pick(this.#listed())
      if (addon) Object.assign(addon, { state: 'initial', requested: name })
      return addon !== undefined
    },
    fluxUpgrades: async ({ name, pick }) => {
      const addon = pick(this.#listed().filter(({ revision }) => revision > 0))
      if (!addon) return false
      await upgradeAsFlux(this.site, addon.name, name)
      await this.site.patch(`cm ${addon.name}-file`, {
        metadata: { labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } },
        data: { value: name },
      })
      Object.assign(addon, { state: pick(['initial', 'removed']), live: name, revision: addon.revision + 1 })
      return true
    },
    fluxUninstalls: async ({ pick }) => {
      const addon = pick(this.#addons.filter(({ state, revision }) => state === 'initial' && revision > 0))
      if (!addon) return false
      await helm(this.site, 'uninstall', addon.name)
      await this.site.kubectl(`delete cm ${addon.name}-file`)
      Object.assign(addon, { live: '', revision: 0 })
      return true
    },
    dropInitial: ({ pick }) => {
      const addon = pick(this.#addons.filter(({ state }) => state === 'initial'))
      if (addon) addon.state = 'removed'
      return addon !== undefined
    },
  } satisfies Record<string, (draw: Draw) => boolean | Promise<boolean>>

  async expectCluster(): Promise<void> {
    const { site } = this
    for (const { name, state, live, revision } of this.#addons) {
      expect(
        [await valueOfMap(site, name), await valueOfMap(site, `${name}-file`), await revisionOf(site, name)],
        name,
      ).toEqual([live, live, revision])
      if (site.place.isK3s)
        expect(await site.uids(`helmchart/${name} -n kube-system`)).toHaveLength(state === 'present' ? 1 : 0)
    }
  }
}
