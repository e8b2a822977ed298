import { inNamespace, type KubeObject, referenceTo } from '../../kubernetes/manifest.js'
import { manifestDocuments } from './scalars.js'

const isText = (value: unknown): value is string => typeof value === 'string' && value !== ''

/** Returns the objects of a document, which may be a list such as `RoleList`. @throws Error for anything else */
export function objectsIn(document: unknown, place: () => string): KubeObject[] {
  if (document === null) return []
  const { apiVersion, kind, metadata, items } = Object(document) as Partial<KubeObject>
  if (isText(kind) && kind.endsWith('List') && (Array.isArray(items) || !metadata?.name)) {
    const defaults = { apiVersion, kind: kind.slice(0, -4) }
    return [items ?? []].flat().flatMap((item) => objectsIn({ ...defaults, ...item }, place))
  }
  if (isText(apiVersion) && isText(kind) && isText(metadata?.name)) return [document as KubeObject]
  throw new Error(`${place()}: an object needs apiVersion, kind and metadata.name, each as text`)
}

/** kubectl also reads JSON objects that follow each other without `---`. */
export const withSeparators = (text: string): string =>
  /^\s*\{\s*"/.test(text)
    ? text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\}\s*\{/g, (found) => (found[0] === '"' ? found : '}\n--- {'))
    : text

/** Parses a manifest as kubectl does. With `tags`, it refuses all others. @throws Error with the name and the line */
export const parseManifest = (name: string, text: string, tags?: readonly string[]): KubeObject[] =>
  manifestDocuments(name, withSeparators(text), tags).flatMap(({ value, place }) => objectsIn(value, place))

/** k3s replaces placeholders such as `%{CLUSTER_DNS}%`. */
export const withValues = (text: string): string => text.replace(/%\{\w+\}%/g, 'value')

/** Returns the objects of a file of k3s that its former text lacks, or has with another content. */
export function editedObjects(name: string, before: string, after: string): KubeObject[] {
  const former = new Set(parseManifest(name, withValues(before)).map((object) => JSON.stringify(object)))
  return parseManifest(name, withValues(after)).filter((object) => !former.has(JSON.stringify(object)))
}

/** Parses the manifest of a release without `spec` and `data`, which can have megabytes. */
export function parseHeads(name: string, text: string): KubeObject[] {
  let isBody = false
  const lines = text.split('\n').filter((line) => {
    if (/^[^\s#]/.test(line)) isBody = /^(spec|data):\s*$/.test(line)
    return !isBody
  })
  try {
    return parseManifest(name, lines.join('\n'))
  } catch {
    return parseManifest(name, text)
  }
}

/** Names the objects in a file of extra_manifests, without their content, which may be secret. k3s replaces `%{NAME}%`. */
export const fileObjects = (name: string, text: string): KubeObject[] =>
  parseManifest(name, withValues(text)).map((object) => {
    const { failurePolicy } = Object(object.spec) as { failurePolicy?: string }
    return {
      ...referenceTo(inNamespace(object, 'default')),
      ...(failurePolicy && { spec: { failurePolicy } }),
    }
  })
