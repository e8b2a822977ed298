import { defineControl, z } from 'tsplay'
import { namespaceSources, namespaces } from 'tsplay/roles/kube_addons/lib/input/namespaces.js'
import { objectsOf } from 'tsplay/roles/kube_addons/lib/input/request.js'
import { source } from 'tsplay/roles/kube_addons/lib/input/source.js'
import { isBase, isData, isRelease } from 'tsplay/roles/kube_addons/lib/kinds.js'
import { lineOf, readRecord } from 'tsplay/roles/kube_addons/lib/state/record.js'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`

export const k3sAddonsPlan = defineControl({
  name: 'k3s_addons_plan',
  doc: {
    summary: 'Plan the objects for a copy of the role k3s_addons that has no code',
    description:
      'It cannot ask the API, so it spares a dropped object if a requested one has its kind and name.',
    examples: ['- k3s_addons_plan: { sources: [] }\n  register: plan'],
  },
  args: z.strictObject({
    sources: z.array(source).describe('Manifests and charts.'),
    namespaces,
    recorded: z.string().default('').describe('The ConfigMap with the objects of earlier runs, as JSON.'),
  }),
  once: true,
  readOnly: true,
  run(args) {
    const all = [...namespaceSources(args.namespaces), ...args.sources]
    const present = all.filter(({ state }) => state === 'present')
    const part = (ofBases: boolean) =>
      present
        .map((each) => ({ ...each, objects: each.objects.filter((object) => isBase(object) === ofBases) }))
        .filter(({ objects }) => objects.length > 0)
    const requested = present.flatMap(objectsOf).map(lineOf).sort()
    const names = new Set(all.flatMap(objectsOf).map(nameOf))
    const dropped = readRecord(args.recorded).entries.flatMap(({ object, ours, file }) =>
      ours === false || file !== undefined || isRelease(object) || names.has(nameOf(object)) ? [] : object,
    )
    const deleted = [
      ...dropped.filter((object) => !isData(object)),
      ...all.filter(({ state }) => state === 'absent').flatMap(objectsOf),
    ]
    const lines = { requested, dropped: dropped.map(lineOf), kept: dropped.filter(isData).map(lineOf) }
    return { fields: { bases: part(true), others: part(false), deleted, ...lines } }
  },
})
