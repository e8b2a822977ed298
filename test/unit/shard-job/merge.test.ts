import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { RunMerger } from '../../../runner/app/shard-job/merge.js'
import { createKey, openPacket, sealPacket } from '../../../runner/app/shard-job/wire.js'
import { shardOf } from '../../../runner/engine/shard/split.js'
import type { RunEvent } from '../../../runner/events.js'
import { createPlainReporter } from '../../../runner/report/plain.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const hosts = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6']
const plays = [['h1'], hosts, hosts]
const hostsOf = (shard: number) => hosts.filter((host) => shardOf(host, 3) === shard)

const playbook = `- { name: First, hosts: h1, gather_facts: false, tasks: [{ debug: { msg: alone } }] }
- name: Same name
  hosts: all
  gather_facts: false
  tasks:
    - { name: Start, debug: { msg: start }, changed_when: own > 3, notify: Handle }
    - include_tasks: "<%= own === 2 ? 'rare' : 'rare' %>.yaml"
      when: own === 2
    - include_tasks: <%= 'round' %>.yaml
      loop: [1, 2]
    - block: [{ fail:, when: own === 3 }]
      rescue: [{ debug: { msg: rescued } }]
    - { name: Fail, fail:, when: own === 5 }
  handlers: [{ name: Handle, debug: { msg: handled } }]
- { name: Same name, hosts: all, gather_facts: false, tasks: [{ debug: { msg: last } }] }
`
const files = { 'rare.yaml': '- debug: { msg: rare }\n', 'round.yaml': '- debug: { msg: <%= item %> }\n' }

/** The events of an unsharded run, followed by those of shards 1 to 3. */
let recorded: (readonly RunEvent[])[] = []

async function record(): Promise<void> {
  if (recorded.length > 0) return
  const dir = temporaryFolder()
  const options = [[], ['--shard=1/3'], ['--shard=2/3'], ['--shard=3/3']]
  recorded = (await Promise.all(options.map((args) => play(playbook, { dir, hosts: 6, files, args })))).map(
    ({ events }) => events,
  )
}

function setUpMerger(stop = new AbortController().signal) {
  const events: RunEvent[] = []
  return { events, merger: new RunMerger(plays, 3, stop, (event) => events.push(event)) }
}

function renderOutput(events: readonly RunEvent[]): string {
  let text = ''
  const reporter = createPlainReporter({ colour: false, verbosity: 0, write: (part) => (text += part) })
  for (const event of events) if (event.type !== 'run_finished') reporter.handle(event)
  return text
    .replace(/ +[\d.]+ s$/gm, '')
    .replace(/(ok|changed|skipped|failed)=\d+( \w+=\d+)*/g, (counts) => counts.split(' ').sort().join(' '))
}

describe('RunMerger', () => {
  beforeAll(() => expect(new Set(hosts.map((host) => shardOf(host, 3))).size).toBe(3))

  it('produces the output and recap of an unsharded run, in any order of arrival', async () => {
    await record()
    const [unshardedEvents = []] = recorded
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.integer({ min: 1, max: 3 }), fc.nat(12)), { maxLength: 80 }),
        (turns) => {
          const { events, merger } = setUpMerger()
          const pending = recorded.map((each) => [...each])
          for (const [shard, count] of [...turns, [3, 999], [1, 999], [2, 999]] as const)
            if (pending[shard]!.length > 0) merger.handle(shard, pending[shard]!.splice(0, count))
          expect(unshardedEvents.at(-1)).toMatchObject({ ...merger.finish(), complete: true })
          const sorted = (text: string) =>
            text
              .replace(/6 hosts|5 hosts/g, 'hosts')
              .split('▶')
              .map((part) => part.split('\n').sort())
          expect(sorted(renderOutput(events))).toEqual(sorted(renderOutput(unshardedEvents)))
        },
      ),
    )
  })

  it('fails the hosts of a lost shard, and keeps their counts', async () => {
    await record()
    const { events, merger } = setUpMerger()
    const cutIndex = recorded[2]!.findIndex(
      (event) => event.type === 'task_finished' && event.task.name === 'Start',
    )
    merger.handle(2, recorded[2]!.slice(0, cutIndex))
    for (const shard of [1, 3]) merger.handle(shard, recorded[shard]!)
    merger.lose(2, 'its pod was evicted')
    const { stats } = merger.finish()
    for (const host of hostsOf(2)) expect(stats[host]).toMatchObject({ failed: 1, ok: host === 'h1' ? 2 : 1 })
    expect(renderOutput(events)).toMatch(/shard 2\/3 is lost[\s\S]*last[\s\S]*Lost shards/)
    expect(renderOutput(events)).toContain(`failed ${hostsOf(2).join(' ')}  its pod was evicted`)
  })

  it('produces the correct recap if part of a log is missing', async () => {
    await record()
    const { merger } = setUpMerger()
    for (const shard of [1, 2, 3]) merger.handle(shard, recorded[shard]!.toSpliced(1, 9))
    expect(recorded[0]!.at(-1)).toMatchObject(merger.finish())
  })

  it('does not fail the hosts of a shard that never started because of Ctrl-C', () => {
    const { events, merger } = setUpMerger(AbortSignal.abort())
    for (const shard of merger.shards) merger.lose(shard, 'its pod was deleted')
    expect(merger.finish()).toMatchObject({ complete: false, stats: { h1: { failed: 0 } } })
    expect(events).toEqual([])
  })
})

it('a log packet cannot be decrypted with the wrong key or from a truncated line', () => {
  const key = createKey()
  const packet = { number: 3, events: [{ type: 'message', level: 'info', text: 'grüß' }] } as const
  const line = sealPacket(packet, key)
  expect(openPacket(line, key)).toEqual(packet)
  expect([openPacket(line, createKey()), openPacket(line.slice(0, -8), key)]).toEqual([undefined, undefined])
})
