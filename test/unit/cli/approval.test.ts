import { describe, expect, it } from 'vitest'
import type { CompletePlan } from '../../../runner/app/plan/complete-plan.js'
import { bindingLines } from '../../../runner/app/plan/fingerprint.js'

const step = (text: string) => ({ text }) as CompletePlan['steps'][number]

const approved: CompletePlan = {
  changes: [],
  counted: new Map(),
  notes: [],
  warnings: [],
  steps: [step('Drain a1'), step('Remove a1')],
  skipped: [],
  estimates: [],
  risks: ['a1 has no volumes'],
}

it.each<[string, Partial<CompletePlan>]>([
  ['another step', { steps: [step('Drain a1'), step('Remove a2')] }],
  ['a further step', { steps: [...approved.steps, step('Remove a2')] }],
  ['another order of the steps', { steps: approved.steps.toReversed() }],
  ['another loss', { risks: ['the volume db/data on a1 is deleted'] }],
])('an approval does not hold for %s', (_title, changed) => {
  expect(bindingLines({ plan: { ...approved, ...changed } })).not.toEqual(bindingLines({ plan: approved }))
})

it('an approval holds for other messages', () => {
  const notes = [{ text: 'the pod web-1 moves', hosts: [] }]
  expect(bindingLines({ plan: { ...approved, notes } })).toEqual(bindingLines({ plan: approved }))
})

describe('the hosts of a change', () => {
  const linesFor = (...hosts: string[]) => {
    const changes = [{ action: 'delete', text: 'remove /data', hosts, details: [], parts: [] }] as const
    return bindingLines({ plan: { ...approved, changes } })
  }

  it('all count, even if the printed plan leaves some out', () => {
    const hosts = [...'abcdefghijklmnopqrstuvwx']
    expect(linesFor(...hosts, 'y')).not.toEqual(linesFor(...hosts, 'z'))
  })

  it('do not count if they are only your machine', () => {
    expect(linesFor('localhost')).toEqual(bindingLines({ plan: approved }))
  })
})
