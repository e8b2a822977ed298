import { createHash } from 'node:crypto'
import { expect } from 'vitest'
import { AddonModel } from './addons.js'
import { type Draw, edits, type Item, isClaim, objectOf, varsOf, type Wish, without } from './edits.js'
import { GitOpsModel } from './gitops.js'
import type { Site } from './site.js'

type Live = Record<string, { uid: string; value: string }>

async function readLive(site: Site, prefix: string): Promise<Live> {
  const live: Live = {}
  for (const { metadata, data } of (await site.get('cm,pvc,csidriver -l generated')).items)
    if (metadata.name.startsWith(prefix) && !metadata.deletionTimestamp)
      live[metadata.name] = { uid: metadata.uid, value: data?.value ?? metadata.labels.generated }
  return live
}

/** What the cluster must have. */
class Model {
  wish: Wish = { items: [], charts: [], file: 'first.yaml', namespace: 'default' }
  /** The objects of another manager. */
  readonly foreign = new Set<string>()
  /** Dropped claims, and the other objects of a dropped chart with a claim. */
  readonly kept = new Set<string>()

  readonly #runs = new Map<string, number>()
  #charts: string[] = []

  /** The hooks of a chart run once for each change of it. A chart that comes back may have been kept. */
  async expectHelmRuns(site: Site, charts: readonly { name: string }[]): Promise<void> {
    for (const chart of charts) {
      const [before, runs] = [this.#runs.get(chart.name), await site.helmRuns(chart.name)]
      const isBack = before !== undefined && !this.wish.charts.includes(chart.name)
      expect(isBack ? [0, 1] : [this.#charts.includes(JSON.stringify(chart)) ? 0 : 1], chart.name).toContain(
        runs - (before ?? 0),
      )
      this.#runs.set(chart.name, runs)
    }
    this.#charts = charts.map((chart) => JSON.stringify(chart))
  }

  /** Returns the objects after an edit. Only Helm may create one again: it does so if a chart takes it from another. */
  advance(next: Wish, before: Live): object {
    const { items, charts } = this.wish
    const isKeptChart = (name: string) =>
      charts.includes(name) &&
      !next.charts.includes(name) &&
      items.some((item) => item.source === name && isClaim(item))
    for (const item of items) if (isClaim(item) || isKeptChart(item.source)) this.kept.add(item.name)
    const expected: Record<string, unknown> = Object.fromEntries(
      [...this.foreign, ...this.kept].map((name) => [name, before[name]]),
    )
    for (const item of next.items) {
      const { source = '' } = items.find(({ name }) => name === item.name) ?? {}
      const mayBeNew =
        !isClaim(item) &&
        source !== item.source &&
        charts.includes(source) &&
        next.charts.includes(item.source)
      expected[item.name] = {
        uid: (!mayBeNew && before[item.name]?.uid) || expect.any(String),
        value: item.value,
      }
      this.kept.delete(item.name)
    }
    return expected
  }
}

/** The edits that involve more than the inventory. */
const eventsOf = (site: Site, model: Model, addons: AddonModel, gitOps: GitOpsModel, previous: Wish) => ({
  revert: () => (previous === model.wish ? undefined : previous),
  async failUpgrade({ wish, pick }: Draw) {
    if (wish.charts.length === 0) return undefined
    const vars = varsOf(site, wish, addons.manifests(), pick(wish.charts))
    expect(await site.fails(gitOps.extend(vars))).toContain('in_valid')
    await model.expectHelmRuns(site, vars.cluster_charts)
    return wish
  },
  async editForeign({ wish, name, sources, pick }: Draw) {
    const item: Item = {
      kind: 'ConfigMap',
      name,
      value: name,
      source: pick(sources.filter((each) => !wish.charts.includes(each)))!,
    }
    await site.create(objectOf({ ...item, value: 'theirs' }))
    model.foreign.add(name)
    return { ...wish, items: [...wish.items, item] }
  },
  async takeOver({ wish, own, pick }: Draw) {
    const item = pick(own.filter(({ source }) => !wish.charts.includes(source)))
    if (!item) return undefined
    if (pick([true, false]))
      await site.kubectl(`annotate ${item.kind} ${item.name} argocd.argoproj.io/tracking-id=shop`)
    else await site.kubectl(`delete ${item.kind} ${item.name}`).then(() => site.create(objectOf(item)))
    model.foreign.add(item.name)
    return without(wish, item)
  },
  discard({ wish }: Draw) {
    if (model.kept.size === 0) return undefined
    model.kept.clear()
    return wish
  },
})

/** Applies random edits of manifests and charts, and compares the cluster with a model after each. */
export async function randomEdits(site: Site, steps: number, seed: number): Promise<void> {
  let draws = 0
  const pick = <T>(from: readonly T[]) =>
    from[createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % from.length]
  const [model, prefix] = [new Model(), `r${seed}-`]
  let previous = model.wish
  const addons = new AddonModel(site, `addon${seed}`)
  const gitOps = new GitOpsModel(site)
  await addons.apply(varsOf(site, previous, addons.manifests()))
  for (let step = 1; step <= steps;) {
    const { wish } = model
    const all = {
      ...edits,
      ...eventsOf(site, model, addons, gitOps, previous),
      ...addons.edits,
      ...gitOps.edits,
    }
    const edit = pick([
      ...Object.keys(all),
      'add',
      'add',
      'move',
      'move',
      'move',
      'addChart',
      'bootstrap',
      'fluxUpgrades',
    ])! as keyof typeof all
    const sources = [
      'inline',
      'file',
      'directory',
      ...(site.place.isK3s ? ['extra'] : []),
      ...wish.charts,
      ...wish.charts,
    ]
    const own = wish.items.filter(({ name }) => !model.foreign.has(name))
    const earlier = edit === 'failUpgrade' ? await readLive(site, prefix) : undefined
    const result = await all[edit]({ wish, name: `${prefix}${step}`, sources, own, pick })
    if (!result) continue
    const next = result === true ? wish : result
    console.error(`seed ${seed}, step ${step++}: ${edit}`)
    const expected = model.advance(next, earlier ?? (await readLive(site, prefix)))
    const vars = varsOf(site, next, addons.manifests())
    await addons.apply(gitOps.extend(vars), edit === 'discard')
    await gitOps.expectCluster()
    await model.expectHelmRuns(site, vars.cluster_charts)
    model.wish = next
    expect(await readLive(site, prefix)).toEqual(expected)
    await site.expectEmptyPlan()
    previous = wish
  }
}
