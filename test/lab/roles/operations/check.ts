import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isSlow } from '../../../slow.js'
import { watchDisks } from '../disks.js'
import { failures, type PlayResult } from '../play.js'
import { hosts, type OperatedCluster } from './cluster.js'

/** The variables that give each playbook work to do. Playbooks that need input files are checked in their own tests. */
const playbooks: Record<string, string[]> = {
  backup: [],
  token: [],
  'secrets-encryption': ['rotate=true'],
  upgrade: ['k3s_version=v1.34.2+k3s1'],
  scale: ['prune=true'],
  'remove-node': ['node=server-1'],
  reset: ['confirm=tsplay-lab'],
  ...(isSlow && {
    certificates: ['rotate=true'],
    kubeconfig: [],
    stop: ['kill=true'],
    start: [],
    reboot: ['drain=true'],
  }),
}

/** Runs a playbook in check mode, and expects it to succeed without writing anything or restarting k3s. */
export const runInCheckMode = async (
  cluster: OperatedCluster,
  name: string,
  words: readonly string[],
): Promise<PlayResult> => {
  const before = await cluster.startTimes()
  const touched = await watchDisks(cluster.lab, hosts)
  const given = words.flatMap((word) => ['-e', word])
  const checked = await cluster.run(name, '--check', '--diff', ...given)
  expect(failures(checked)).toBe('')
  expect(await touched()).toEqual([])
  expect(await cluster.startTimes()).toEqual(before)
  return checked
}

export const describeCheck = (cluster: OperatedCluster): void => {
  describe('check mode', () => {
    it('the plan of a key rotation names its command', async () => {
      const { output } = await cluster.run('tsplay secrets-encryption', '--rotate', '--check')
      expect(output).toContain('~ encryption of Secrets: k3s secrets-encrypt ')
    })

    it.each(Object.entries(playbooks))('%s.yaml succeeds and writes nothing', async (name, words) => {
      const folder = join(cluster.lab.dir, 'checked')
      const given = [
        `backup_dir=${folder}`,
        `kubeconfig=${folder}`,
        `airgap_dir=${join(cluster.lab.dir, 'k3s/v1.34.2+k3s1')}`,
      ]
      await runInCheckMode(cluster, name, [...given, ...words])
      expect(existsSync(folder)).toBe(false)
    })
  })
}
