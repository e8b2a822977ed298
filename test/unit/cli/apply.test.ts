import { expect, it } from 'vitest'
import { applyRun } from '../../../runner/cli/commands/apply.js'

it.each([
  [[], 'ask', {}],
  [['--yes'], 'yes', {}],
  [['--yes', '--prune'], 'yes', { prune_nodes: true }],
  [['--check', '--yes'], undefined, {}],
])('tsplay apply %j has the review %s and the variables %j', (words, review, variables) => {
  const { options } = applyRun(['-i', 'inventory.yaml', ...words])
  expect([options.playbooks, options.review, Object.fromEntries(options.extraVars)]).toEqual([
    ['apply.yaml'],
    review,
    variables,
  ])
})

it.each([
  [['cluster.yaml'], 'takes no playbook'],
  [['--tags', 'firewall'], '--tags cannot be used'],
  [['--shard', '1/2'], '--shard cannot be used'],
  [['--resume'], '--resume cannot be used'],
])('tsplay apply refuses %j', (words, message) => {
  expect(() => applyRun(words)).toThrow(message)
})
