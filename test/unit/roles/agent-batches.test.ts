import { expect, it } from 'vitest'
import { play } from '../../support/playbook.js'
import { variableFiles } from './variables.js'

const variables = variableFiles('k3s_agent')

/** Returns the batch sizes. Each letter of `agents` is one agent's zone; lowercase means that the agent is not running yet. */
async function batches(agents: string, atOnce: number | string): Promise<number[]> {
  const placements = [...agents].map((letter) => ({
    zone: letter.toUpperCase(),
    runs: letter === letter.toUpperCase(),
  }))
  const given = {
    k3s_agent_placements: placements,
    cluster_agents_at_once: atOnce,
    k3s_agents: placements.map((_, index) => `a${index}`),
    kube_wanted_labels: {},
    cluster_zone_label: 'zone',
  }
  const ran = await play(
    `- hosts: web\n  gather_facts: false\n  vars_files: [${variables.join(', ')}]\n  tasks:\n    - debug: { msg: <%= k3s_agent_batches.join() %> }\n`,
    { args: ['-e', JSON.stringify(given)] },
  )
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  return ran.messages[0]!.replace('h1: ', '').split(',').map(Number)
}

it.each([
  ['AAAA', 2, [2, 2]],
  ['AAAA', '25%', [1, 1, 1, 1]],
  ['AAAABBBB', '50%', [4, 4]],
  ['AAABB', 2, [2, 1, 2]],
  ['AABB', '100%', [2, 2]],
  ['AABBC', '1%', [1, 1, 1, 1, 1]],
  ['aaaa', 1, [4]],
  ['AaaBb', 1, [3, 2]],
  ['a'.repeat(60), 1, [50, 10]],
])('splits agents %s with limit %s into batches of %j', async (agents, atOnce, expected) => {
  expect(await batches(agents, atOnce)).toEqual(expected)
})
