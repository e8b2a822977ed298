import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { requestArgs, requestOf } from '../../../../roles/lib/objects/input/request.js'
import { packagedChart } from '../../../../roles/lib/objects/kinds.js'
import { runController } from '../../../../roles/lib/objects/run/controller.js'
import { Cluster } from '../../../../roles/lib/objects/state/cluster.js'
import { writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import type { ApplyHost } from '../../../../runner/modules/kit/module.js'
import type { Script } from '../../../../runner/transport/transport.js'
import { HelmController } from './helm-controller.js'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function pass(model: HelmController, seconds: number): void {
  for (let second = 0; second < seconds; second++) model.tick()
  vi.advanceTimersByTime(seconds * 1000)
}

/** Each command takes a second. Without values, it tries a failed chart again. */
function apply(model: HelmController, values?: HelmController['values'], wait_timeout = 300) {
  const run = async ({ vars, stdin }: Script) => {
    const items = model.kubectl(String(vars?.words).replaceAll("'", ''), String(stdin))
    pass(model, 1)
    return { code: 0, stdout: Buffer.from(JSON.stringify({ kind: 'List', items })), stderr: Buffer.alloc(0) }
  }
  const host = { run, query: run } as unknown as ApplyHost
  const request = requestOf(requestArgs.parse({ record: '', wait_timeout }))
  const chart = { ...packagedChart('web'), spec: { valuesContent: values } }
  return runController(
    {
      host,
      client: { host, kubectl: '', timeout: 60 },
      request,
      cluster: new Cluster(),
      mayAddNetwork: false,
      warnings: [],
      failures: [],
    },
    { chart, state: values ? 'changed' : 'failed', writes: values ? [writeOf(chart, undefined)] : [] },
  )
}

const installed = { state: 'installed' }
const failed = { state: 'failed', cause: 'bad values' }

describe.each([
  [false, 'abort', 1],
  [false, 'abort', 4],
  [true, 'abort', 1],
  [true, 'abort', 4],
  [true, 'retry', 4],
] as const)('the newer controller: %s; policy %s; pods start in %i s', (isNewer, policy, startSeconds) => {
  function start(values: HelmController['values'], seconds = 100): HelmController {
    const model = Object.assign(new HelmController(isNewer, policy, startSeconds), { values })
    pass(model, seconds)
    model.runs = []
    return model
  }
  const expectOneRun = (model: HelmController, values: string): void => {
    pass(model, 500)
    expect([model.runs.filter((each) => each === values), model.kills, model.revisions.at(-1)]).toMatchObject(
      [[values], 0, { status: 'deployed', values }],
    )
  }

  it.each(['good', 'better'] as const)(
    'reports a failed upgrade, and corrects it to %s with one run',
    async (values) => {
      for (let delay = 0; delay < 80; delay += 17) {
        const model = start('good')
        expect(await apply(model, 'bad')).toEqual(failed)
        pass(model, delay)
        expect(await apply(model, values)).toEqual(installed)
        expectOneRun(model, values)
      }
    },
  )

  it('tries a failed installation again, and corrects it', async () => {
    const model = start('bad')
    expect(await apply(model)).toEqual(failed)
    if (model.policy === 'abort') expect(model.runs).toEqual(['bad'])
    expect(await apply(model, 'good')).toEqual(installed)
    expectOneRun(model, 'good')
  })

  it('writes nothing while Helm is at work', async () => {
    const model = start('good', 12)
    expect([await apply(model, 'better', 5), model.values]).toMatchObject([{ state: 'left' }, 'good'])
    expect(await apply(model, 'better')).toEqual(installed)
    expectOneRun(model, 'better')
  })

  it.each(['pending-upgrade', 'pending-install'])(
    'repairs a finished Job whose release is %s',
    async (status) => {
      const model = start('good')
      model.revisions[0]!.status = status
      expect(await apply(model)).toEqual(installed)
      expectOneRun(model, 'good')
    },
  )
})
