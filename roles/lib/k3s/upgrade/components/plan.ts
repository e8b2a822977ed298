import { commandText, optionText } from 'tsplay/kit'

/** The effect of disabling a component of k3s. Objects are named as `Kind namespace/name`. */
export interface Removal {
  readonly component: string
  /** Null if the API does not answer. */
  readonly found: {
    /** The objects of the component. */
    readonly own: readonly string[]
    /** The data and the objects of others that are deleted with them. */
    readonly lost: readonly string[]
    /** The objects that stay, but depend on the component. */
    readonly users: readonly string[]
  } | null
}

/** What stops without a component. None of these components holds data. */
const effects: ReadonlyMap<string, string> = new Map([
  ['cloud-controller', 'new nodes need another cloud controller'],
  ['coredns', 'pods cannot resolve names'],
  ['helm-controller', 'charts are no longer installed, upgraded or removed'],
  ['kube-proxy', 'Services need a network plugin that replaces it'],
  ['local-storage', 'volumes stay, but are no longer created or deleted'],
  ['metrics-server', 'kubectl top and autoscalers get no metrics'],
  ['network-policy', 'k3s no longer enforces network policies'],
  ['runtimes', 'pods of these classes cannot be created'],
  ['servicelb', 'Services of type LoadBalancer lose their ports on the nodes'],
])

const listed = (names: readonly string[]): string =>
  names.length > 11 ? `${names.slice(0, 10).join(', ')} and ${names.length - 10} more` : names.join(', ')

/** Leaves out the objects for access control, and counts the CRDs. */
function mainObjects(own: readonly string[]): string[] {
  const definitions = own.filter((name) => name.startsWith('CustomResourceDefinition '))
  const others = own.filter(
    (name) => !definitions.includes(name) && !/^(ServiceAccount|(Cluster)?Role(Binding)?) /.test(name),
  )
  return [...(definitions.length > 1 ? [`${definitions.length} CRDs`] : definitions), ...others]
}

function warningOf({ component, found }: Removal): string[] {
  const deleted = mainObjects(found?.own ?? [])
  const parts = [
    deleted.length > 0 && `k3s deletes ${listed(deleted)}`,
    effects.get(component),
    found ? found.users.length > 0 && `it is used by ${listed(found.users)}` : 'it is unknown what uses it',
  ].filter(Boolean)
  return parts.length > 0 ? [`disabling ${component}: ${parts.join('; ')}`] : []
}

/** ServiceLB removes the finalizer of its Services, so it must outlive them. */
function hangingServices(removals: readonly Removal[]): string[] {
  const served = removals.find(({ component }) => component === 'servicelb')?.found?.users ?? []
  return served
    .filter((name) => removals.some(({ found }) => found?.own.includes(name)))
    .map(
      (name) =>
        `without servicelb, the deletion of ${name} hangs: disable servicelb in a later run, or follow ${commandText('status')} afterwards`,
    )
}

function problemOf({ component, found }: Removal): string[] {
  if (found === null && !effects.has(component))
    return [
      `disabling ${component} may delete your objects, and no API server is reachable: start the cluster first`,
    ]
  return found?.lost.length ? [`disabling ${component} would also delete ${listed(found.lost)}`] : []
}

/** Merges what the servers have found, and refuses a loss without consent. */
export function componentPlan(
  all: readonly Removal[],
  discardData: boolean,
): { delete: string[]; warnings: string[]; refusal: string | null } {
  const answered = all.filter(({ found }) => found).map(({ component }) => component)
  const removals = all.filter(({ component, found }) => found || !answered.includes(component))
  const each = (describe: (removal: Removal) => readonly string[]): string[] => [
    ...new Set(removals.flatMap(describe)),
  ]
  const problems = discardData ? [] : each(problemOf)
  return {
    delete: each(({ found }) => found?.lost ?? []),
    warnings: [...each(warningOf), ...hangingServices(removals)],
    refusal:
      problems.length > 0
        ? `${problems.join('; ')}. Nothing was changed. To accept the loss, add ${optionText('discard_data')}`
        : null,
  }
}
