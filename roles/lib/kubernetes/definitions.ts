import { ModuleFailure } from 'tsplay'
import { fromYaml } from 'tsplay/kit'
import type { KubeObject } from './manifest.js'

/** Default values for fields that an object omits. */
export type Defaults = Readonly<
  Partial<Record<'apiVersion' | 'kind' | 'name' | 'generateName', string | undefined>>
>

/**
 * Parses Kubernetes objects from YAML text with one or more documents, a mapping, or a list of either.
 * An object's name is empty if the API server will generate it.
 * @throws ModuleFailure if a value is not a Kubernetes object
 */
export function readDefinitions(value: unknown, where: string, defaults: Defaults = {}): KubeObject[] {
  if (value === null || value === undefined) return []
  if (Array.isArray(value)) return value.flatMap((one) => readDefinitions(one, where, defaults))
  if (typeof value === 'string') return readDefinitions(yamlDocuments(value, where), where, defaults)
  const object = value as Partial<KubeObject>
  if (typeof object !== 'object')
    throw new ModuleFailure(`${where}: ${JSON.stringify(value)} is not a Kubernetes object`)
  const { apiVersion = defaults.apiVersion, kind = defaults.kind } = object
  if (kind === 'List' || (`${kind}`.endsWith('List') && Array.isArray(object.items)))
    return readDefinitions(object.items, where, { ...defaults, apiVersion, kind: kind!.slice(0, -4) })
  const name = object.metadata?.name ?? defaults.name
  const generateName = object.metadata?.generateName ?? defaults.generateName
  if (isWord(apiVersion) && isWord(kind) && !name && isWord(generateName))
    return [{ ...object, apiVersion, kind, metadata: { ...object.metadata, name: '', generateName } }]
  if (!isWord(apiVersion) || !isWord(kind) || !isWord(name))
    throw new ModuleFailure(`${where}: an object needs apiVersion, kind and metadata.name`)
  return [{ ...object, apiVersion, kind, metadata: { ...object.metadata, name } }]
}

/** Parses multi-document YAML. A document that contains only comments yields null. */
export const yamlDocuments = (text: string, where: string): unknown[] =>
  text
    .split(/^---(?:[ \t].*)?$/m)
    .filter((part) => part.trim() !== '')
    .map((part) => parseDocument(part, where))

const isWord = (value: unknown): value is string => typeof value === 'string' && /^[^-]/.test(value)

function parseDocument(text: string, where: string): unknown {
  try {
    const value = fromYaml(text)
    if (typeof value === 'string') throw new Error('text is not a Kubernetes object; use src for a file')
    return value
  } catch (error) {
    throw new ModuleFailure(`${where}: ${(error as Error).message.replace('fromYaml: ', '')}`)
  }
}
