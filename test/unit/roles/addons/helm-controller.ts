import { gzipSync } from 'node:zlib'

type Values = 'good' | 'better' | 'bad'
type Revision = { uid: string; version: number; status: string; values: Values }

interface Job {
  readonly uid: string
  readonly values: Values
  readonly expected: number
  state: 'starting' | 'running' | 'crashed' | 'succeeded'
  /** The seconds until its next step. */
  due: number
  failures: number
  working?: Revision | undefined
}

/**
 * A model of k3s's Helm controller and its Job for the chart `web`, in steps of a second. The newer controller gives each Job the
 * expected revision, labels the release, and replaces a finished Job until the release is deployed.
 */
export class HelmController {
  values: Values = 'good'
  revisions: Revision[] = []
  job: Job | undefined
  /** The values of each run of Helm. */
  runs: Values[] = []
  kills = 0
  #ids = 0

  constructor(
    readonly isNewer: boolean,
    readonly policy: 'abort' | 'retry',
    readonly startSeconds: number,
  ) {}

  #reconcile(): void {
    const [{ job, values }, last] = [this, this.revisions.at(-1)]
    const isDeployed = last?.status === 'deployed' && last.values === values
    if (job && (this.isNewer && job.state === 'succeeded' ? isDeployed : job.values === values)) return
    this.#deleteJob()
    this.job = {
      uid: `${++this.#ids}`,
      values,
      expected: last?.version ?? 0,
      state: 'starting',
      due: this.startSeconds,
      failures: 0,
    }
  }

  #deleteJob(): void {
    if (this.job?.working) this.kills++
    this.job = undefined
  }

  #exit(job: Job, succeeds: boolean): void {
    Object.assign(job, {
      state: succeeds ? 'succeeded' : 'crashed',
      working: undefined,
      due: 10 * 2 ** job.failures,
    })
    if (!succeeds) job.failures++
  }

  /** Returns the Job's success, if it ends without Helm. */
  #start(job: Job): boolean | undefined {
    const last = this.revisions.at(-1)
    if (this.isNewer && last && last.version !== job.expected) return true
    const continues = last?.status === 'pending-upgrade'
    if (last?.status.startsWith('pending')) last.status = 'failed'
    if (last?.status === 'failed' && !continues && this.policy === 'abort') return false
    job.working = {
      uid: `${++this.#ids}`,
      version: (last?.version ?? 0) + 1,
      status: last ? 'pending-upgrade' : 'pending-install',
      values: job.values,
    }
    job.due = 45
    this.revisions.push(job.working)
    this.runs.push(job.values)
    return undefined
  }

  #finish({ values }: Job, working: Revision): boolean {
    const isRetry = this.policy === 'retry' && this.revisions.at(-2)?.status === 'failed'
    if (values !== 'bad') this.revisions = this.revisions.filter(({ status }) => status !== 'deployed')
    working.status = values === 'bad' ? 'failed' : 'deployed'
    return values !== 'bad' || isRetry
  }

  tick(): void {
    const { job } = this
    if (job && job.state !== 'succeeded' && --job.due <= 0) {
      if (job.state === 'running') {
        const succeeds = job.working ? this.#finish(job, job.working) : this.#start(job)
        if (succeeds !== undefined) this.#exit(job, succeeds)
      } else Object.assign(job, { state: 'running', due: this.startSeconds })
    }
    this.#reconcile()
  }

  #jobObjects({ uid, state, failures, values }: Job): object[] {
    const env = [
      { name: 'FAILURE_POLICY', value: this.policy },
      ...(this.isNewer ? [{ name: 'CONFIG_HASH', value: values }] : []),
    ]
    const metadata = { name: 'helm-install-web', namespace: 'kube-system', uid }
    const states = {
      starting: {},
      running: { running: {} },
      crashed: { terminated: { exitCode: 1 } },
      succeeded: {},
    }
    const container = { restartCount: failures - Number(state === 'crashed'), state: states[state] }
    return [
      {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata,
        spec: { template: { spec: { containers: [{ env }] } } },
        status: { succeeded: Number(state === 'succeeded') },
      },
      {
        kind: 'Pod',
        metadata: { name: 'pod', ownerReferences: [metadata] },
        status: { containerStatuses: [container] },
      },
    ]
  }

  #secret({ uid, version, status, values }: Revision): object {
    const release = {
      name: 'web',
      version,
      chart: { metadata: {} },
      info: { status, description: `${values} values` },
    }
    const labels = this.isNewer ? { 'helmcharts.helm.cattle.io/configHash': values } : {}
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `web.v${version}`, namespace: 'kube-system', uid, labels },
      data: { release: btoa(gzipSync(JSON.stringify(release)).toString('base64')) },
    }
  }

  /** Answers a command of kubectl with objects. */
  kubectl(words: string, input: string): object[] {
    if (words.includes('jobs,pods')) return this.job ? this.#jobObjects(this.job) : []
    if (words.includes('secrets,configmaps')) return this.revisions.map((revision) => this.#secret(revision))
    if (words.startsWith('get')) return [JSON.parse(input)]
    if (words.startsWith('apply')) this.values = JSON.parse(input).spec.valuesContent
    if (words.startsWith('delete --raw') && JSON.parse(input).preconditions.uid === this.job?.uid)
      this.#deleteJob()
    if (words.startsWith('delete -f'))
      this.revisions = this.revisions.filter(({ version }) => !input.includes(`"web.v${version}"`))
    return []
  }
}
