import { basename } from 'node:path'
import { fromYaml } from 'tsplay/kit'
import { type Leaf, leafChanges, leavesOf } from '../plan/changes.js'
import type { Setting } from '../state/request.js'

/** Ignored keys; the plan shows the release separately. InitConfiguration is skipped too, as it only affects new nodes. */
const ignored = /^(apiVersion|kind|kubernetesVersion)$/
const prefixes: Readonly<Record<string, string>> = {
  ClusterConfiguration: '',
  KubeProxyConfiguration: 'kube-proxy.',
  KubeletConfiguration: 'kubelet.',
}

function pairsOf(path: string, text: string): Leaf[] {
  if (path.includes('.service.d/'))
    return [...text.matchAll(/^ +"?--([\w-]+)=(.*?)"?(?: \\)?$/gm)].map(([, name, value]) => [
      `kubelet --${name}`,
      value!,
    ])
  return text.split(/^---\n/m).flatMap((part) => {
    const document = (fromYaml(part) ?? {}) as Record<string, unknown>
    if (path.includes('/patches/'))
      return leavesOf(`patch ${basename(path).replace(/\d+\+.*/, '')}`, document)
    const prefix = prefixes[String(document.kind)]
    const entries = prefix === undefined ? [] : Object.entries(document).filter(([key]) => !ignored.test(key))
    return entries.flatMap(([key, value]) => leavesOf(`${prefix}${key}`, value))
  })
}

const leavesIn = (files: ReadonlyMap<string, string>): Leaf[] =>
  [...files].flatMap(([path, text]) => pairsOf(path, text))

/** Returns the settings that differ between the host's current files and the wanted files, with secrets masked. */
export const settingChanges = (
  present: ReadonlyMap<string, string>,
  wanted: ReadonlyMap<string, string>,
): Setting[] => leafChanges(leavesIn(present), leavesIn(wanted))
