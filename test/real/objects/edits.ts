import { claim, driver, hook, map } from './samples.js'
import { documents, type Site } from './site.js'

export interface Item {
  readonly kind: 'ConfigMap' | 'PersistentVolumeClaim' | 'CSIDriver'
  readonly name: string
  readonly value: string
  /** `inline`, `file`, `directory`, `extra` or the name of a chart. */
  readonly source: string
}

/** What the inventory requests. */
export interface Wish {
  readonly items: readonly Item[]
  readonly charts: readonly string[]
  /** The name of the source `file`, and its default namespace. */
  readonly file: string
  readonly namespace: string
}

export const isClaim = ({ kind }: Item): boolean => kind === 'PersistentVolumeClaim'

export function objectOf({ kind, name, value }: Item): object {
  const metadata = { labels: { generated: value }, ...(kind !== 'CSIDriver' && { namespace: 'default' }) }
  if (kind === 'ConfigMap') return map(name, value, metadata)
  return kind === 'CSIDriver' ? driver(name, metadata) : claim(name, '1Mi', metadata)
}

/** Writes the files, and returns the variables. The API rejects one object of the chart `broken`. */
export function varsOf(
  site: Site,
  { items, charts, file, namespace }: Wish,
  more: readonly unknown[],
  broken?: string,
) {
  const of = (source: string) => items.filter((item) => item.source === source).map(objectOf)
  const write = (name: string, source: string) => site.write(name, `# generated\n${documents(...of(source))}`)
  write('generated/all.yaml', 'directory')
  return {
    cluster_manifests: [
      ...more,
      ...of('inline'),
      { file: write(file, 'file'), namespace },
      ...(of('directory').length > 0 ? ['generated'] : []),
    ],
    cluster_charts: charts.map((name) =>
      site.chart(name, [...of(name), hook(name), map(name === broken ? 'in_valid' : name)]),
    ),
    ...(site.place.isK3s && { extra_manifests: [write('generated.yaml', 'extra')] }),
  }
}

export interface Draw {
  readonly wish: Wish
  /** A name that no earlier step has used. */
  readonly name: string
  readonly sources: readonly string[]
  /** The items whose objects tsplay has created. */
  readonly own: readonly Item[]
  pick<T>(from: readonly T[]): T | undefined
}

const replace = (wish: Wish, item: Item | undefined, change: Partial<Item>): Wish | undefined =>
  item && { ...wish, items: wish.items.map((each) => (each === item ? { ...item, ...change } : each)) }

export const without = (wish: Wish, item: Item): Wish => ({
  ...wish,
  items: wish.items.filter((each) => each !== item),
})

/** The valid edits of an inventory. Each returns undefined if it is not possible. */
export const edits = {
  add({ wish, name, sources, pick }) {
    const kind = pick(['ConfigMap', 'ConfigMap', 'PersistentVolumeClaim', 'CSIDriver'] as const)!
    return { ...wish, items: [...wish.items, { kind, name, value: name, source: pick(sources)! }] }
  },
  change: ({ wish, name, pick }) => replace(wish, pick(wish.items), { value: name }),
  rename: ({ wish, name, pick }) => replace(wish, pick(wish.items), { name }),
  move({ wish, own, sources, pick }) {
    const item = pick(own)
    return replace(wish, item, { source: pick(sources.filter((source) => source !== item?.source))! })
  },
  delete: ({ wish, pick }) => (wish.items.length > 0 ? without(wish, pick(wish.items)!) : undefined),
  renameFile: ({ wish, name }) => ({
    ...wish,
    file: `${name}.yaml`,
    namespace: wish.namespace === 'default' ? 'kube-public' : 'default',
  }),
  addChart: ({ wish, name }) =>
    wish.charts.length < 2 ? { ...wish, charts: [...wish.charts, name] } : undefined,
  renameChart({ wish, name, pick }) {
    const chart = pick(
      wish.charts.filter((each) => !wish.items.some((item) => item.source === each && isClaim(item))),
    )
    const renamed = (source: string) => (source === chart ? name : source)
    const items = wish.items.map((item) => ({ ...item, source: renamed(item.source) }))
    return chart === undefined ? undefined : { ...wish, items, charts: wish.charts.map(renamed) }
  },
  deleteChart({ wish, pick }) {
    const chart = pick(wish.charts)
    const items = wish.items.filter(({ source }) => source !== chart)
    return chart === undefined
      ? undefined
      : { ...wish, items, charts: wish.charts.filter((each) => each !== chart) }
  },
} satisfies Record<string, (draw: Draw) => Wish | undefined>
