import { commandText, optionText, type Problem, type Reason, refusal } from 'tsplay/kit'
import type { KubeObject } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { addonOf, addonSelector, isChart, isChartConfig, isRelease, releaseOf } from '../../kinds.js'
import type { Entry } from '../../state/record.js'
import { allOf, someOf } from '../names.js'
import type { Situation } from '../situation.js'
import type { Inquiry } from './inquiry.js'
import type { LeavingSource } from './sources.js'

export interface Deletion {
  readonly live: KubeObject
  /** The names of the other objects with data that it takes with it. */
  readonly losses: readonly string[]
  /** Whether it has `state: absent`. */
  readonly isExplicit?: boolean
  /** The name of its manifest. */
  readonly origin?: string | undefined
  /** Set for an object of a CRD that goes before this operator. */
  readonly operator?: string
  /** Set for a part of an operator that is in use. It is deleted only if a new chart takes over. */
  readonly needsSuccessor?: boolean
  /** The CRDs that Helm does not delete with a chart. */
  readonly leaves?: readonly string[]
}

/** The fate of all that has left the inventory. */
export interface Removals {
  readonly deleted: Deletion[]
  /** Objects that stay in the cluster, and leave the record. */
  readonly forgotten: {
    readonly object: KubeObject
    readonly reason: string
    readonly origin?: string | undefined
  }[]
  /** Entries that a later run may delete. */
  readonly kept: Entry[]
  /** The files of extra_manifests to delete. */
  readonly files: string[]
  readonly warnings: Reason[]
  readonly risks: string[]
  readonly refusals: Problem[]
}

export const noRemovals = (): Removals => ({
  deleted: [],
  forgotten: [],
  kept: [],
  files: [],
  warnings: [],
  risks: [],
  refusals: [],
})

/** Names the consent for one source, or for all. An option that loses data is never part of a command to copy. */
export const discardAdvice = (source?: string): string =>
  `add ${optionText(source === undefined ? 'discard_data' : 'discard_sources', source, 'apply')} to ${commandText('apply')}`

export const isConsented = ({ request }: Situation, source?: LeavingSource): boolean =>
  request.scope === 'all' && (request.discard_data || Boolean(source?.consents.length))

/** Collects the decisions about the objects of each source. */
export class Decisions {
  readonly result = noRemovals()

  constructor(
    private readonly situation: Situation,
    private readonly inquiry: Inquiry,
    /** The files that have left extra_manifests. */
    private readonly files: readonly string[],
  ) {}

  /** Returns why objects must stay, as advice. */
  #objection(objects: readonly KubeObject[], isInScope: boolean, source?: LeavingSource): string | undefined {
    const { cluster } = this.situation
    const own = objects.map(cluster.labelOf)
    const data = objects
      .flatMap(this.inquiry.losses)
      .map((name) => (own.length === 1 && name === own[0] ? 'its content' : name))
    if (data.length > 0 && !isConsented(this.situation, source))
      return `To delete it with ${someOf(data, 5)}, ${discardAdvice(source?.isPartial ? undefined : source?.name)}`
    if (!isInScope) return `To delete it, run ${commandText('apply')} without --limit`
    const needed = objects.filter((live) => !isChart(live)).flatMap(this.inquiry.dependents)
    return needed.length > 0 ? `Its deletion would take the requested ${someOf(needed)} with it` : undefined
  }

  #remove(live: KubeObject, origin?: string, isExplicit = false): void {
    const [label, needed] = [this.situation.cluster.labelOf(live), this.inquiry.dependents(live)]
    const advice = isExplicit
      ? 'Remove one of the two requests'
      : 'Keep the chart, give it state: unmanaged, or request these objects after the uninstall'
    if (needed.length > 0)
      this.result.refusals.push(
        refusal(`deleting ${label} would also delete the requested ${allOf(needed)}`, advice),
      )
    if (!this.result.deleted.some((each) => each.live === live))
      this.result.deleted.push({
        live,
        losses: this.inquiry.losses(live).filter((name) => name !== label),
        isExplicit,
        origin,
      })
  }

  #isInScope({ object, file }: Entry): boolean {
    const { scope } = this.situation.request
    // Without tsplay, k3s would have deleted an object that has left its file.
    return (
      scope === 'all' ||
      (file === undefined ? scope === 'objects' && !isRelease(object) : !this.files.includes(file))
    )
  }

  keep(entries: readonly Entry[]): void {
    this.result.kept.push(
      ...entries.map((entry) =>
        this.files.includes(entry.file!)
          ? entry
          : { ...entry, file: undefined, origin: entry.origin ?? entry.file },
      ),
    )
  }

  #warn(label: string, advice: string): void {
    this.result.warnings.push(refusal(`${label} is no longer requested, and is kept`, advice))
  }

  /** Deletes or forgets each object of a source, unless it must stay. A file of extra_manifests goes whole, or not at all. */
  decide(source: LeavingSource): void {
    const { cluster } = this.situation
    const { entries, isExplicit, name, label } = source
    const liveOf = ({ object }: Entry): KubeObject => cluster.get(object)!
    const reasons = new Map(
      entries.map((entry) => [entry, isExplicit ? undefined : this.inquiry.reasonToForget(entry)]),
    )
    const objection = (some: readonly Entry[]): string | undefined =>
      this.#objection(
        some.filter((entry) => !reasons.get(entry)).map(liveOf),
        some.every(
          (entry) =>
            this.#isInScope(entry) ||
            (reasons.get(entry) && !entry.file && !(entry.ours && isChartConfig(entry.object))),
        ),
        source,
      )
    const objected = isExplicit ? [] : entries.filter((entry) => objection([entry]))
    const isFile = this.files.includes(name)
    const kept = isFile && objected.length > 0 ? entries : objected
    this.keep(kept)
    if (kept.length > (isFile ? 0 : 3))
      this.#warn(
        kept.length < entries.length || source.isPartial ? `a part of the ${label}` : label,
        objection(kept)!,
      )
    else for (const entry of kept) this.#warn(cluster.labelOf(entry.object), objection([entry])!)
    for (const [entry, reason] of reasons) {
      const origin = isChart(entry.object) ? undefined : name
      if (kept.includes(entry)) continue
      if (reason) this.result.forgotten.push({ object: entry.object, reason, origin })
      else this.#remove(liveOf(entry), origin, isExplicit)
    }
  }

  /** Deletes a file with its Addon, unless it has kept objects. */
  decideFile(name: string): void {
    const { request, record, cluster } = this.situation
    if (this.result.kept.some(({ file }) => file === name)) return
    const advice = this.#objection([], request.scope === 'all')
    if (advice !== undefined) {
      this.#warn(`manifest ${name}`, advice)
      return
    }
    this.result.files.push(name)
    const addon = cluster.get(addonOf(name))
    if (!addon || cluster.indexOf(request.files.map(addonOf))(addon)) return
    this.result.deleted.push({ live: addon, losses: [] })
    const kinds = addon.metadata.annotations?.['addon.k3s.cattle.io/gvks']?.match(/(?<=Kind=)\w+/g)
    const isKnown =
      record.entries.some(({ file }) => file === name) ||
      request.contents.some((each) => each.name === name && each.former.length > 0)
    if (kinds && !isKnown)
      this.result.warnings.push(
        refusal(`the objects of the manifest ${name} stay, because no server has that file any more`, {
          text: 'List them, and delete those that you do not need',
          lines: [`kubectl get ${kinds.join(',')} -A -l ${addonSelector(addon)}`],
        }),
      )
  }

  /** Uninstalls a HelmChart whose release moves to another namespace. */
  move(live: KubeObject, isOurs: boolean): void {
    const { request, cluster } = this.situation
    const advice = isOurs
      ? this.#objection([live], request.scope !== 'nothing')
      : 'tsplay did not install it, so delete its HelmChart yourself'
    if (advice === undefined) this.#remove(live)
    else
      this.result.refusals.push(
        refusal(
          `${cluster.labelOf(releaseOf(live))} must be uninstalled to move to another namespace`,
          advice,
        ),
      )
  }
}
