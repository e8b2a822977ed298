import { isDeepStrictEqual } from 'node:util'
import { fromYaml, isMapping, updateYaml } from 'tsplay/kit'
import type { Kubeconfig } from './kubeconfig.js'

const lists = ['clusters', 'users', 'contexts']
const keys = [...lists, 'apiVersion', 'kind', 'preferences', 'current-context', 'extensions']

/** Returns why a text is not a kubeconfig, or null. An empty text is one. The reason quotes nothing, because the text may be secret. */
export function kubeconfigProblem(text: string): string | null {
  let data: unknown
  try {
    data = fromYaml(text) ?? {}
  } catch {
    return 'it is not one valid YAML document'
  }
  if (!isMapping(data)) return 'it is not a YAML mapping'
  if (data.kind === undefined && Object.keys(data).some((key) => !keys.includes(key)))
    return 'it has other keys than a kubeconfig, and no "kind: Config"'
  if (data.kind !== undefined && data.kind !== 'Config') return 'its kind is not Config'
  const isEntryList = (list: unknown) =>
    Array.isArray(list) && list.every((entry) => isMapping(entry) && 'name' in entry)
  const invalid = lists.find((name) => !isEntryList(data[name] ?? []))
  return invalid === undefined ? null : `its ${invalid} are not a list of entries with names`
}

/** Returns the text with this content. Comments and unchanged values stay. @throws if that is not possible */
export function kubeconfigText(text: string, content: Kubeconfig): string {
  const updated = updateYaml(text, fromYaml(text), content)
  if (isDeepStrictEqual(fromYaml(updated), content)) return updated
  throw new Error('the entries to change share values with others through YAML anchors: remove the anchors')
}
