import type { Finding, Setting } from 'tsplay'
import { type Cluster, noEffect } from './cluster.js'
import {
  commonNames,
  converted,
  isKubespraySetting,
  otherInstallers,
  technoTim,
  type Unsupported,
} from './installer-variables.js'

/** The sample inventory of techno-tim reads these, but only for a part of their effect. */
const partlyUsed = ['apiserver_endpoint', 'calico_iface', 'cilium_iface']

const ofKubespray: Unsupported = {
  instead: 'the variables of tsplay, or the groups of kubespray',
  harmless: [],
}

const ofK3s: Unsupported = { instead: 'the variables of kubeadm clusters', harmless: [] }

type Group = readonly [instead: string, { readonly first: Setting; readonly names: ReadonlySet<string> }]

/** Returns the variables of other installers that have no effect, grouped by their replacement. */
function unsupportedGroups({ settings, run, isKubespray, distribution }: Cluster): Group[] {
  // The translation names those of kubespray, once the hosts have the variables of k8s_cluster.
  if (isKubespray) return []
  const isTechnoTim = settings.some(({ name }) => technoTim.has(name) && !run.userReads(name))
  const found = new Map<string, { readonly first: Setting; readonly names: Set<string> }>()
  for (const setting of settings) {
    const { name } = setting
    const entry =
      technoTim.get(name) ??
      otherInstallers.get(name) ??
      (isTechnoTim ? commonNames.get(name) : undefined) ??
      (distribution === 'kubeadm' && converted.includes(name) ? ofK3s : undefined) ??
      (isKubespraySetting(name) ? ofKubespray : undefined)
    if (!entry || run.ownNames.has(name) || (run.userReads(name) && !partlyUsed.includes(name))) continue
    if (entry.harmless.length > 0 && entry.harmless.includes(String(setting.value).replace(/^null$/, '')))
      continue
    const group = found.getOrInsertComputed(entry.instead, () => ({ first: setting, names: new Set() }))
    group.names.add(name)
  }
  return [...found]
}

export const installerNames = (cluster: Cluster): string[] =>
  unsupportedGroups(cluster).flatMap(([, { names }]) => [...names])

/** Names the variables of other installers that have no effect, in one finding for each replacement. */
export function installerFindings(cluster: Cluster): Finding[] {
  return unsupportedGroups(cluster).map(([instead, { first, names }]) => {
    const read = [...names].filter((name) => cluster.run.userReads(name))
    const others = names.size > read.length ? '. Delete the others, or list them too' : ''
    const remedy =
      read.length === 0
        ? 'delete them, or list them in tsplay_own_names'
        : `your own values read ${read.join(', ')}: keep that, and list it in tsplay_own_names${others}`
    return noEffect(
      first,
      `variables of another installer have no effect: ${[...names].join(', ')}`,
      `${remedy}. Instead: ${instead}`,
    )
  })
}
