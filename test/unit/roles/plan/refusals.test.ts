import { expect, it } from 'vitest'
import { newTokenProblems } from '../../../../roles/lib/plan/rules/quorum.js'
import { overwriteProblems, survivorProblems } from '../../../../roles/lib/plan/rules/restore.js'
import { runtimeProblems } from '../../../../roles/lib/plan/rules/runtime.js'
import { allServersProblems } from '../../../../roles/lib/plan/rules/servers.js'
import { asMessages } from '../../../support/problems.js'
import { cluster } from './clusters.js'

const both = ['s1', 's2']
const { state } = cluster(['s1'])
const runtime = { host: 'a1', distribution: 'k3s', description: 'it changes', drains: true, alone: true }

it.each([
  [
    '--limit excludes s2',
    () => [allServersProblems('it', both, ['s1']), allServersProblems('it', both, both)],
  ],
  [
    's2 has failed',
    () => [allServersProblems('it', both, both, ['s1']), allServersProblems('it', ['s1'], both, ['s1'])],
  ],
  ['does not run on s2', () => [newTokenProblems(state, both), newTokenProblems(state, ['s1'])]],
  ['-e lost=s2', () => [survivorProblems(both, ['s1']), survivorProblems(both, both)]],
  [
    '-e confirm=shop',
    () => [overwriteProblems(both, 'shop', 'yes', null), overwriteProblems(both, 'shop', 'shop', null)],
  ],
  [
    'the data on s1, s2',
    () => [overwriteProblems(both, 'shop', null, null), overwriteProblems([], 'shop', null, null)],
  ],
  ['cgroup_driver_drain', () => [runtimeProblems({ ...runtime, drains: false }), runtimeProblems(runtime)]],
  ['--limit a1', () => [runtimeProblems({ ...runtime, alone: false }), runtimeProblems(runtime)]],
])('refuses with "%s" only while the cause lasts', (text, refusedAndAllowed) => {
  expect(asMessages(refusedAndAllowed())).toEqual([[expect.stringContaining(text)], []])
})
