import { type KubeObject, labelOf, referenceTo } from '../../kubernetes/manifest.js'
import { crdReference, groupOf, isRelease, kindOf, releaseOf } from '../kinds.js'
import type { ChartJob } from './jobs.js'
import type { Release } from './releases.js'

/** A kind, as the API's discovery describes it. */
export interface ApiResource {
  /** The preferred version. */
  readonly apiVersion: string
  readonly plural: string
  readonly isNamespaced: boolean
}

/** The objects and releases that a survey has read. */
export class Cluster {
  readonly #objects = new Map<string, KubeObject>()
  /** The resources of the API, by `kindOf`. */
  resources: ReadonlyMap<string, ApiResource> = new Map()
  jobs: readonly ChartJob[] = []
  /** The names of the CRDs whose objects the API cannot list, as when their webhook is down. */
  readonly unlisted = new Set<string>()

  resourceOf = (object: KubeObject): ApiResource | undefined => this.resources.get(kindOf(object))

  /** Returns a reference to the CRD that a custom object of this kind would have. */
  crdOf = (object: KubeObject): KubeObject =>
    crdReference(`${this.resourceOf(object)?.plural}.${groupOf(object.apiVersion)}`)

  /** Returns a reference that has no namespace if its kind has none. */
  locate = (object: KubeObject): KubeObject =>
    this.resourceOf(object)?.isNamespaced === false
      ? { ...referenceTo(object), metadata: { name: object.metadata.name } }
      : referenceTo(object)

  /** Returns a key that is equal for all references to one object. */
  idOf = (object: KubeObject): string => {
    const { name, namespace = '' } = this.locate(object).metadata
    return `${kindOf(object)} ${namespace}/${name}`
  }

  labelOf = (object: KubeObject): string =>
    labelOf(isRelease(object) ? { ...object, kind: 'chart' } : this.locate(object))

  /** Returns a function that finds an object among these. */
  indexOf(objects: readonly KubeObject[]): (object: KubeObject) => KubeObject | undefined {
    const byId = new Map(objects.map((object) => [this.idOf(object), object]))
    return (object) => byId.get(this.idOf(object))
  }

  /** Returns a function that tells whether an object is one of these. */
  isAmong(objects: readonly KubeObject[]): (object: KubeObject) => boolean {
    const ids = new Set(objects.map(this.idOf))
    return (object) => ids.has(this.idOf(object))
  }

  get = (object: KubeObject): KubeObject | undefined => this.#objects.get(this.idOf(object))

  releaseOf = (chart: KubeObject): Release | undefined => this.get(releaseOf(chart)) as Release | undefined

  renderedBy = (chart: KubeObject): readonly KubeObject[] => this.releaseOf(chart)?.objects() ?? []

  /** Returns the rendered objects of a chart, and the CRDs in its `crds/`. */
  providedBy = (chart: KubeObject): KubeObject[] => [
    ...this.renderedBy(chart),
    ...(this.releaseOf(chart)?.crds() ?? []),
  ]

  all = (): KubeObject[] => [...this.#objects.values()]

  /** Adds the objects that are not known yet. */
  add(objects: readonly (KubeObject | undefined)[]): void {
    for (const object of objects)
      if (object && !this.get(object)) this.#objects.set(this.idOf(object), object)
  }
}
