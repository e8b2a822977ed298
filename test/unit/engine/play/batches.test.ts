import { describe, expect, it } from 'vitest'
import { readSerial, splitIntoBatches } from '../../../../runner/engine/play/batches.js'
import { constant } from '../../../../runner/expression/compiled.js'
import { play } from '../../../support/playbook.js'

const emptyScope = { lookup: () => undefined, names: () => [] }
const sizes = (value: unknown, total: number) => readSerial([constant(value)], total, emptyScope)

describe('serial', () => {
  it.each([
    [3, 10, [3]],
    ['33%', 10, [3]],
    ['5%', 10, [1]],
    ['0%', 10, [1]],
    ['150%', 10, [15]],
    [[1, '50%'], 10, [1, 5]],
  ])('%j of %i hosts is %j', (value, total, expected) => {
    expect(sizes(value, total)).toEqual({ sizes: expected })
  })

  it('repeats the last size, and treats zero as all hosts', () => {
    expect(splitIntoBatches([1, 2, 3, 4, 5], [1, 2])).toEqual([[1], [2, 3], [4, 5]])
    expect(splitIntoBatches([1, 2, 3], [0])).toEqual([[1, 2, 3]])
    expect(splitIntoBatches([1, 2], [])).toEqual([[1, 2]])
  })

  it('rejects an invalid size', () => {
    expect(() => sizes('half', 10)).toThrow(/'serial' must be a number or a percentage/)
  })
})

describe('a play after a task that computes its batches', () => {
  const run = (batches: string, keywords: string, args: string[] = []) =>
    play(
      `- hosts: web
  gather_facts: false
  tasks: [{ set_fact: { batches: "<%= ${batches} %>" } }]
- { ${keywords}, gather_facts: false, tasks: [{ debug: { msg: "<%= ansible_play_batch.join('+') %>" }, run_once: true }] }
`,
      { hosts: 4, args },
    )
  const computed = 'hosts: "<%= hostvars.h1.batches.flat() %>", serial: "<%= hostvars.h1.batches %>"'

  it('takes its hosts and its batches from the value', async () => {
    expect((await run("[['h3'], ['h1', 'h4']]", computed)).messages).toEqual(['h3: h3', 'h1: h1+h4'])
  })

  it('is skipped if the value is empty', async () => {
    expect(await run('[]', computed)).toMatchObject({ exitCode: 0, messages: [] })
  })

  it('does not fill a batch with the hosts of the next one', async () => {
    const ran = await run("[['h1', 'h2'], ['h3', 'h4']]", computed, ['--limit', 'all:!h2'])
    expect(ran.messages).toEqual(['h1: h1', 'h3: h3+h4'])
  })

  it('fails if a host is in no batch', async () => {
    const ran = await run("[['h1', 'h2', 'h3']]", 'hosts: web, serial: "<%= hostvars.h1.batches %>"')
    expect(ran.exitCode).not.toBe(0)
    expect(ran.stdout + ran.stderr).toContain('lists h4 0 times')
  })
})
