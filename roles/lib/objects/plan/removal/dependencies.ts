import type { KubeObject } from '../../../kubernetes/manifest.js'
import { isChart, isCrd, isData, isWorkload, markedRelease, releaseOf } from '../../kinds.js'
import { cascadeOf } from '../cascade.js'
import type { Entries } from '../ownership.js'
import type { Situation } from '../situation.js'
import { accessOf } from './access.js'
import { crdsControlledBy, crdsServedBy, providesDriver, volumesOf } from './operators.js'
import type { LeavingSource } from './sources.js'

/** What needs an operator. */
export interface Usage {
  readonly instances: readonly KubeObject[]
  /** The instances of the CRDs that the source defines. Consent deletes only these: the others may serve another operator. */
  readonly ownInstances: readonly KubeObject[]
  readonly volumes: readonly KubeObject[]
  /** Its CRDs whose objects cannot be listed. */
  readonly unlisted: readonly string[]
}

export type Dependencies = ReturnType<typeof dependenciesOf>

/**
 * Returns what depends on an object, and what its deletion takes with it. It decides nothing.
 * @param incoming the objects of the charts that the run will install first
 */
export function dependenciesOf(
  situation: Situation,
  { requested, dropped }: Entries,
  incoming: readonly KubeObject[],
) {
  const { request, cluster } = situation
  const current = cluster.indexOf([...cluster.all(), ...request.objects, ...incoming])
  const objects = requested.map(({ object }) => current(object) ?? object)
  const charts = objects.filter(isChart)
  const rendered = charts.flatMap(cluster.renderedBy)
  const provided = charts.flatMap(cluster.providedBy)
  const wanted = [...objects, ...charts.map(releaseOf), ...rendered, ...request.unmanaged.filter(cluster.get)]
  const isWanted = cluster.isAmong(wanted)
  const isInRequestedChart = cluster.isAmong(provided)
  const isUnmanaged = cluster.isAmong(request.unmanaged)
  const cascade = cascadeOf(cluster, wanted)
  const staying = [...wanted, ...provided, ...incoming].map((object) => current(object) ?? object)
  const stays = cluster.isAmong(staying)
  const accessOfAll = (all: readonly KubeObject[]) =>
    cluster.indexOf(all.filter(isWorkload).flatMap((workload) => accessOf(workload, cluster)))
  const wasUsed = accessOfAll(dropped.flatMap(({ object }) => cluster.get(object) ?? []))
  const isUsed = accessOfAll(staying)
  // A role that only leaving workloads use controls nothing, even if it stays.
  const working = staying.filter((object) => !wasUsed(object) || isUsed(object))
  const hasController = cluster.isAmong(crdsControlledBy(working))
  /** The objects of a release that someone else has created again. */
  const replacedIn = (chart: KubeObject): KubeObject[] =>
    cascade(chart)
      .filter(cluster.indexOf(cluster.renderedBy(chart)))
      .filter(
        (live) =>
          cluster.get(live) && !isWanted(live) && markedRelease(live)?.metadata.name !== chart.metadata.name,
      )
  return {
    cascade,
    isWanted,
    isInRequestedChart,
    isUnmanaged,
    isHandedOver: cluster.isAmong(request.handOver?.installed ?? []),
    /** Names the data that a deletion takes with it. */
    losses: (live: KubeObject): string[] =>
      [
        ...new Set([
          ...cascade(live).filter(isData).filter(cluster.get),
          ...(isChart(live) ? replacedIn(live) : []),
        ]),
      ].map(cluster.labelOf),
    /** Names the requested objects that a deletion takes with it. */
    dependents: (live: KubeObject): string[] => cascade(live).slice(1).filter(isWanted).map(cluster.labelOf),
    /** Returns the CRDs that outlive an uninstall, and that nothing requests. */
    leftBy: (chart: KubeObject): string[] => {
      const isTaken = cluster.isAmong(cascade(chart))
      return cluster
        .providedBy(chart)
        .filter((crd) => isCrd(crd) && cluster.get(crd) && !isTaken(crd) && !stays(crd))
        .map(({ metadata }) => metadata.name)
    },
    /** A CRD or a driver that a requested source serves has moved, and does not count. */
    usageOf({ members, parts, isPartial }: LeavingSource): Usage & { readonly isOperator: boolean } {
      const isControlled = cluster.isAmong(crdsControlledBy(parts))
      const isMember = cluster.isAmong(members)
      const hasMoved = (crd: KubeObject): boolean =>
        isControlled(crd) ? hasController(crd) && (stays(crd) || !isMember(crd)) : stays(crd)
      const crds = crdsServedBy(parts, cluster).filter((crd) => !hasMoved(crd))
      const isServed = cluster.isAmong(crds)
      const instances = crds.length > 0 ? cluster.all().filter((live) => isServed(cluster.crdOf(live))) : []
      const successors = working.filter((object) => !isServed(object))
      const all = volumesOf(cluster)
      const drivers = [...new Set(all.map(({ driver }) => driver))].filter(
        (name) => providesDriver([...parts, ...crds], name) && !providesDriver(successors, name),
      )
      const volumes = all.flatMap(({ driver, user }) => (drivers.includes(driver) ? user : []))
      return {
        // A new version of a manifest may drop a CRD. That is data, and holds nothing else back.
        isOperator: !isPartial || parts.some(isWorkload) || volumes.length > 0,
        instances,
        ownInstances: instances.filter((live) => isMember(cluster.crdOf(live))),
        volumes,
        unlisted: crds.map(({ metadata }) => metadata.name).filter((name) => cluster.unlisted.has(name)),
      }
    },
  }
}
