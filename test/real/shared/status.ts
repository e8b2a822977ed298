import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterStatus } from '../../../roles/lib/status/status.js'
import type { Cluster } from '../driver/cluster.js'

/** Runs status.yaml, asserts success and returns its data. */
export async function readStatus(cluster: Cluster, ...words: string[]): Promise<ClusterStatus> {
  const file = join(cluster.dir, 'status.json')
  await cluster.play('status', `status_file=${file}`, ...words)
  return JSON.parse(readFileSync(file, 'utf8'))
}

/** Asserts that etcd has this many members, and that all vote. */
export function expectVoters({ etcd }: ClusterStatus, count: number): void {
  assert.deepEqual([etcd?.members ?? 0, etcd?.voting ?? 0], [count, count])
}

export async function expectRecentBackup(cluster: Cluster, seconds: number): Promise<void> {
  const { backup_age_seconds: age } = await readStatus(cluster)
  assert.ok(age !== null && age < seconds, `the age of the newest backup is ${age}`)
}
