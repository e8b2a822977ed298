import { outputLines, type Problem, refusal } from 'tsplay/kit'
import { getObjects, runKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isExpiring, jobDigest, rerunAdvice, resultOf } from '../plan/expiring-jobs.js'
import type { Write } from '../state/dry-run.js'
import { applyWrites, type Execution, until } from './objects.js'

interface Watched {
  readonly job: KubeObject
  /** The resource version before its creation. */
  readonly since: string | undefined
  isCreated?: boolean
  result?: ReturnType<typeof resultOf> | 'missed'
}

/** Follows the Jobs with a TTL that a run applies. Such a Job may be gone between two polls, so the API replays its history. */
export class JobWatch {
  readonly #watched: Watched[] = []

  constructor(private readonly execution: Execution) {}

  async #raw(path: string): Promise<string[]> {
    const { code, stdout, truncated } = await runKubectl(this.execution.client, [
      'get',
      '--raw',
      `/apis/batch/v1/${path}`,
    ])
    return code === 0 && !truncated ? outputLines(stdout).filter(Boolean) : []
  }

  /** Applies objects, and starts to watch the Jobs among them. @throws ModuleFailure */
  async apply(writes: readonly Write[]): Promise<void> {
    const jobs = writes.map(({ object }) => object).filter(isExpiring)
    const list = jobs.length > 0 ? await this.#raw('jobs?limit=1') : []
    const since = JSON.parse(list.join('') || '{}').metadata?.resourceVersion
    const added = jobs.map((job): Watched => ({ job, since }))
    this.#watched.push(...added)
    await applyWrites(this.execution, writes)
    for (const watched of added) watched.isCreated = true
  }

  /** Watches Jobs that an earlier run has created. */
  resume(jobs: readonly KubeObject[]): void {
    const isWatched = this.execution.cluster.indexOf(this.#watched.map(({ job }) => job))
    for (const job of jobs)
      if (!isWatched(job)) this.#watched.push({ job, since: undefined, isCreated: true })
  }

  async #update(watched: Watched): Promise<void> {
    const { job, since } = watched
    const [live] = await getObjects(this.execution.client, [job])
    const query = `watch=1&timeoutSeconds=1&resourceVersion=${since}&fieldSelector=metadata.name%3D${job.metadata.name}`
    const events = live || !since ? [] : await this.#raw(`namespaces/${job.metadata.namespace}/jobs?${query}`)
    const last =
      live ??
      events
        .map((line) => JSON.parse(line).object as KubeObject | undefined)
        .findLast((object) => object?.kind === 'Job')
    watched.isCreated ||= last !== undefined
    watched.result = (last && resultOf(last)) ?? (live ? undefined : 'missed')
  }

  get isOpen(): boolean {
    return this.#watched.some(({ result }) => !result)
  }

  /** Waits for the results. */
  async wait(seconds: number): Promise<void> {
    const open = (): Watched[] => this.#watched.filter(({ result }) => !result)
    const { host, cluster } = this.execution
    if (seconds > 0)
      host.waitsFor?.(
        open()
          .map(({ job }) => cluster.labelOf(job))
          .join(', '),
      )
    const read = async (): Promise<void> => {
      for (const watched of open()) await this.#update(watched)
    }
    await until(this.execution, seconds, read, () => !this.isOpen)
  }

  /** Returns `ran` for the entry of an object, if this run has created that Job. */
  ranOf(object: KubeObject): { ran: string } | undefined {
    const { cluster, request } = this.execution
    const watched = this.#watched.find(
      ({ job, isCreated }) => isCreated && cluster.idOf(job) === cluster.idOf(object),
    )
    return (
      watched && {
        ran: watched.result === 'Failed' ? 'failed' : jobDigest(cluster.indexOf(request.objects)(object)!),
      }
    )
  }

  get hasFailure(): boolean {
    return this.#watched.some(({ result }) => result === 'Failed')
  }

  problems(): Problem[] {
    return this.#watched.flatMap(({ job, isCreated, result }) => {
      const label = this.execution.cluster.labelOf(job)
      if (!isCreated || result === 'Complete') return []
      if (result === 'Failed')
        return refusal(`${label} has failed`, 'The first apply after its TTL runs it again')
      return refusal(
        `the result of ${label} is unknown, because it ${result ? 'is gone' : 'has not finished'}. It counts as done`,
        rerunAdvice(job),
      )
    })
  }
}
