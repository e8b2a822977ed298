import { expect } from 'vitest'
import type { Draw } from './edits.js'
import { withController } from './operators.js'
import { crd, expiringJob, finalized, webhook, workload } from './samples.js'
import { expectJobRuns } from './second-plan.js'
import { documents, type Site } from './site.js'

/** The part of the random edits that controllers act on: an operator with finalizers, a Job with a TTL, and an injected CA. */
export class AddonModel {
  readonly #kind: string
  #job = { value: 'first', runs: 1 }
  #ca = { file: 'first', live: 'first', label: 'first' }
  /** The file that has or had the operator. */
  #operator: { file: string; state: 'requested' | 'kept' | 'gone' } = {
    file: 'operator.yaml',
    state: 'requested',
  }
  #users: string[] = []
  #options: string[] = []

  constructor(
    private readonly site: Site,
    private readonly name: string,
  ) {
    this.#kind = name.toUpperCase()
  }

  manifests(): unknown[] {
    const { site, name } = this
    const { file, state } = this.#operator
    const operator =
      state === 'requested'
        ? [site.write(file, documents(crd(this.#kind), workload('Deployment', name)))]
        : []
    return [
      site.write(
        'addon.yaml',
        documents(expiringJob(name, this.#job.value), webhook(name, this.#ca.file, this.#ca.label)),
      ),
      ...operator,
    ]
  }

  /** Each returns whether it was possible. */
  readonly edits = {
    runJob: ({ name, pick }) => {
      const isForced = pick([true, false])
      if (isForced) this.#options = ['-e', `rerun_jobs=default/${this.name}`]
      this.#job = { value: isForced ? this.#job.value : name, runs: this.#job.runs + 1 }
      return true
    },
    injectCa: async ({ name, pick }) => {
      await this.site.injectCa(this.name, name)
      this.#ca = {
        ...this.#ca,
        live: name,
        ...pick([{}, { label: name }, { file: `own ${name}`, live: `own ${name}` }]),
      }
      return true
    },
    moveOperator: ({ name }) => {
      this.#operator = { file: `${name}.yaml`, state: 'requested' }
      return true
    },
    dropOperator: async ({ name }) => {
      if (this.#operator.state !== 'requested') return false
      await this.site.create(finalized(this.#kind, name))
      this.#users.push(name)
      this.#operator.state = 'kept'
      return true
    },
    discardOperator: () => {
      if (this.#operator.state !== 'kept') return false
      this.#options = ['-e', `discard_sources=${this.#operator.file}`]
      this.#operator.state = 'gone'
      this.#users = []
      return true
    },
  } satisfies Record<string, (draw: Draw) => boolean | Promise<boolean>>

  /** Applies the variables, and compares the cluster with this model. */
  async apply(vars: object, discards = false): Promise<void> {
    const { site, name } = this
    if (discards) this.edits.discardOperator()
    const options = [...this.#options.splice(0), ...(discards ? ['-e', 'discard_data=true'] : [])]
    const apply = () => site.apply(vars, ...options)
    await (options.length > 0 ? withController(site, this.#kind, name, apply) : apply())
    await expectJobRuns(site, name, this.#job.runs)
    expect(await site.caOf(name)).toBe(this.#ca.live)
    const parts = [
      `deploy/${name}`,
      `crd/${name}s.lab.example`,
      ...this.#users.map((user) => `${name}/${user}`),
    ]
    expect(await site.uids(parts.join(' '))).toHaveLength(this.#operator.state === 'gone' ? 0 : parts.length)
  }
}
