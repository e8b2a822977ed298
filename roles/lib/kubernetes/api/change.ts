import { outputText } from 'tsplay/kit'
import { type Client, mustKubectl, requestLimit } from '../client.js'
import { type Resource, resources } from './kinds.js'

/** The objects to change: by their names, or by selectors. */
export interface Target {
  readonly names?: readonly string[] | undefined
  /** With a selector, the default is all namespaces. */
  readonly namespace?: string | undefined
  readonly labelSelector?: string | undefined
  readonly fieldSelector?: string | undefined
}

function targetWords(
  resource: Resource,
  { names, namespace, labelSelector, fieldSelector }: Target,
): string[] {
  const [group, version] = resources[resource][1].split('/')
  return [
    version === undefined ? resource : `${resource}.${group}`,
    ...(names ?? []),
    ...(namespace !== undefined ? [`--namespace=${namespace}`] : names ? [] : ['--all-namespaces']),
    ...(labelSelector ? [`--selector=${labelSelector}`] : []),
    ...(fieldSelector ? [`--field-selector=${fieldSelector}`] : []),
  ]
}

type Named = Pick<Target, 'namespace'> & { readonly names: readonly string[] }

/** Returns the arguments of kubectl for a JSON merge patch, in which null removes a field. */
export const patchWords = (resource: Resource, target: Named, changes: object): string[] => [
  ...['patch', ...targetWords(resource, target)],
  ...['--type=merge', `--patch=${JSON.stringify(changes)}`],
]

/** Applies a JSON merge patch to objects. @throws ModuleFailure if one fails, but only after it has tried the others */
export async function patch(
  client: Client,
  resource: Resource,
  target: Named,
  changes: object,
): Promise<void> {
  if (target.names.length > 0)
    await mustKubectl(client, [...patchWords(resource, target, changes), requestLimit(client)])
}

export interface Deletion extends Target {
  /** Waits until the finalizers have run, for as long as the client allows. */
  readonly waits?: boolean | undefined
  /** Deletes pods without the consent of their kubelet. */
  readonly force?: boolean | undefined
}

/** Deletes objects, and returns whether there were any. @throws ModuleFailure */
export async function remove(client: Client, resource: Resource, deletion: Deletion): Promise<boolean> {
  if (deletion.names?.length === 0) return false
  const { stdout } = await mustKubectl(client, [
    ...['delete', ...targetWords(resource, deletion), '--ignore-not-found'],
    ...(deletion.waits
      ? [`--timeout=${Math.ceil(client.timeout)}s`]
      : ['--wait=false', requestLimit(client)]),
    ...(deletion.force ? ['--force', '--grace-period=0'] : []),
  ])
  return / deleted/.test(outputText(stdout))
}

/** Creates objects that tsplay has built, so kubectl need not validate them. Returns their names. @throws ModuleFailure */
export async function create(
  client: Client,
  objects: readonly object[],
  verb: 'create' | 'apply' = 'create',
): Promise<string[]> {
  const words = [verb, '-f', '-', '--validate=false', '--output=name', requestLimit(client)]
  return outputText((await mustKubectl(client, words, objects)).stdout).match(/(?<=\/)\S+/g) ?? []
}
