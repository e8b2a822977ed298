import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { inCluster, type Mistake, onNewHosts } from './mistakes.js'
import { kubectl, lab, set, tsplay, writeInventory } from './operator.js'
import { expectSamePlan } from './reworded.js'

const onCgroupV1 = 'kubelet-arg: [fail-cgroupv1=false]'
const resetHosts = () => Promise.all(['server-1', 'agent-1'].map((name) => lab.fresh(name)))

beforeAll(resetHosts)
beforeEach(writeInventory)
afterAll(resetHosts)

async function reachGoal({
  given = {},
  typed,
  code,
  follow,
  goal,
  nodes,
  isUnexpected,
}: Mistake): Promise<void> {
  if (typeof given === 'function') await given()
  else set(given)
  const refused = await tsplay(typed)
  const last = await follow(refused)
  expect(refused.code, refused.text).toBe(code)
  expect(refused.text).not.toMatch(
    /@failed|planted-secret|any_errors_fatal|tsplay [a-z-]+( --?\S+( [^-\s]\S*)?)* --(discard|force|confirm)/m,
  )
  if (isUnexpected) expect(refused.text).toMatch(/task: .*roles\//)
  else expect(refused.text).not.toMatch(code === 5 ? /task: / : /task: |to try again|to continue from/)
  expect(last.code, last.text).toBe(0)
  expect(last.text).toMatch(goal)
  if (nodes)
    expect(
      (await kubectl('get nodes -o jsonpath={.items[*].metadata.name}')).split(' ').sort().join(' '),
    ).toBe(nodes)
}

describe('on new hosts', () => {
  it('other names of the tasks change nothing in the plan of a new cluster', async () => {
    set({ firewall_enable: true, node_prep_packages: ['tree'] })
    expect(await expectSamePlan('plan')).toMatch(
      /\+ install tree\n.*~ enable the firewall\n.*-v lists \d+ more/s,
    )
  })

  it.each(onNewHosts)('the printed remedy resolves $title', reachGoal)
})

describe('in a cluster', () => {
  it.each([
    [
      'an upgrade',
      'plan',
      {
        k3s_version: 'v1.35.0+k3s1',
        server_config_yaml: onCgroupV1,
        agent_config_yaml: onCgroupV1,
        cluster_node_labels: { rack: 'r1' },
      },
      /^2 nodes to upgrade\.$/m,
    ],
    ['a removal', 'remove-node agent-1 --check', {}, /^1 node to remove\.$/m],
    [
      'labels and objects',
      'addons --check',
      { cluster_node_labels: { rack: 'r1' }, cluster_namespaces: { shop: {} } },
      /^2 nodes to change; 1 object to create\.$/m,
    ],
  ])('other names of the tasks change nothing in the plan of %s', async (_title, typed, vars, counts) => {
    set(vars)
    expect(await expectSamePlan(typed)).toMatch(counts)
  })

  it.each(inCluster)('the printed remedy resolves $title', reachGoal)
})
