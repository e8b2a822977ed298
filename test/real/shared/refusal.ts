import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'

/** For a failure that no code identifies. Asserts its text, and that k3s is not stopped or started on any host. */
export async function refusesWithText(
  cluster: Cluster,
  text: RegExp,
  playbook: string,
  ...words: string[]
): Promise<void> {
  const changeTimes = () => cluster.onAll('systemctl show -P StateChangeTimestampMonotonic k3s k3s-agent')
  const before = await changeTimes()
  assert.match(await cluster.expectFailure(playbook, ...words), text)
  assert.deepEqual(await changeTimes(), before)
}
