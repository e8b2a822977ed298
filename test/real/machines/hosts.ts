import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { labFiles } from '../../lab/paths.js'
import type { Cluster } from '../driver/cluster.js'
import { oneLine } from '../driver/program.js'
import { readReport } from '../driver/report.js'
import type { Scenario } from '../driver/scenario.js'

export type Steps = Scenario<Cluster>['steps']

/** Writes an inventory with a single host, and returns the options that select it. */
export function singleHostArgs(cluster: Cluster, host: string): string[] {
  const { key, knownHosts } = labFiles(cluster.lab.dir)
  const login = {
    ansible_host: cluster.addressOf(host),
    ansible_user: 'debian',
    ansible_ssh_private_key_file: key,
    ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHosts}`,
  }
  writeFileSync(join(cluster.dir, `${host}.json`), JSON.stringify({ all: { hosts: { [host]: login } } }))
  return ['-i', `${host}.json`]
}

/** Runs tsplay, asserts the exit code and returns the output as a single line. */
export const runWith = async (cluster: Cluster, exitCode: number, ...words: string[]): Promise<string> =>
  oneLine((await cluster.run(words, { exitCodes: [exitCode] })).output)

/** Asserts that tsplay succeeds without a change. Returns its events as text. */
export async function changesNothing(cluster: Cluster, words: readonly string[]): Promise<string> {
  const { stdout } = await cluster.run([...words, '--output=jsonl'])
  assert.deepEqual(readReport(stdout).changes, [])
  return stdout
}

/** Installs Debian's Docker and gives the `debian` user access. Needs the package mirror, so call it before isolating the lab. */
export async function installDocker(cluster: Cluster, host: string): Promise<void> {
  const become = ['adhoc', host, ...singleHostArgs(cluster, host), '--become']
  const packages = 'name=docker.io,docker-cli,busybox-static update_cache=true install_recommends=false'
  await cluster.run([...become, '-m', 'apt', '-a', packages])
  await cluster.sh(host, 'usermod -aG docker debian')
}
