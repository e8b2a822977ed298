import { fromYaml } from 'tsplay/kit'
import type { ClusterObject } from './object.js'

/*
 * The record has one line for each thing that tsplay has applied:
 *   apps/v1 Deployment shop/web    an object
 *   release shop/web               a release of Helm, with kubeadm
 *   file web.yaml                  a file of extra_manifests, with k3s
 */

export const lineOf = ({ apiVersion, kind, metadata }: ClusterObject, namespace: string): string =>
  `${apiVersion} ${kind} ${metadata.namespace ?? namespace}/${metadata.name}`

/** Returns the lines of a manifest of k3s, which replaces `%{NAME}%` before it parses one. */
export const manifestLines = (text: string): string[] =>
  text
    .replace(/%\{\w+\}%/g, 'value')
    .split(/^---(?=\s|$)/m)
    .flatMap((part) => (fromYaml(part) as (ClusterObject & { items?: ClusterObject[] }) | null) ?? [])
    .flatMap((object) => (object.kind.endsWith('List') && object.items) || [object])
    .map((object) => lineOf(object, 'default'))

export function objectOf(line: string): ClusterObject {
  const [apiVersion = '', kind = '', path = ''] = line.split(' ')
  const [namespace, name = ''] = path.split('/')
  return { apiVersion, kind, metadata: { name, namespace } }
}

export const isObjectLine = (line: string): boolean => !/^(release|file) /.test(line)

/** Returns the names in the lines of one type. */
export const namesOf = (type: 'release' | 'file', lines: readonly string[]): string[] =>
  lines.filter((line) => line.startsWith(`${type} `)).map((line) => line.slice(type.length + 1))

/** These kinds have no namespace, although their lines name one. */
const clusterKinds =
  /^(Namespace|CustomResourceDefinition|PersistentVolume|Cluster\w+|\w+Class|\w+WebhookConfiguration|APIService)$/

/** Returns the name for people. */
export function labelOf(line: string): string {
  if (!isObjectLine(line)) return line.replace(/^release/, 'chart').replace(/^file/, 'manifest')
  const { kind, metadata } = objectOf(line)
  return `${kind} ${clusterKinds.test(kind) ? '' : `${metadata.namespace}/`}${metadata.name}`
}

/** Two lines with the same identity mean the same object, even if its API version has changed. */
export const identityOf = (line: string): string =>
  isObjectLine(line) ? `${/^\S*(?=\/\w+ )/.exec(line)?.[0] ?? ''} ${labelOf(line)}` : line

/** Returns the lines of the ConfigMap tsplay-addons, given as JSON. */
export function recordedLines(json: string): string[] {
  if (json.trim() === '') return []
  const { data = {} } = JSON.parse(json) as { readonly data?: { objects?: string; others?: string } }
  return `${data.objects ?? ''}\n${data.others ?? ''}`.split('\n').filter((line) => line !== '')
}

/** Returns its data. Releases and files have a key of their own, because earlier releases read `objects`. */
export function recordData(lines: readonly string[]): Record<string, string> {
  const text = (some: readonly string[]): string => `${some.toSorted().join('\n')}\n`
  const others = lines.filter((line) => !isObjectLine(line))
  return { objects: text(lines.filter(isObjectLine)), ...(others.length > 0 && { others: text(others) }) }
}
