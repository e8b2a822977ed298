import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Diagnosis, Step } from '../../../roles/lib/status/diagnosis/types.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'

/** The part of a cluster that the tests of diagnoses use. The lab tests have it too. */
export type Patient = Pick<
  Cluster,
  'lab' | 'dir' | 'inventory' | 'hosts' | 'vars' | 'set' | 'play' | 'expectFailure' | 'sh' | 'kubectl'
>

export const serversOf = ({ hosts }: Patient): string[] => hosts.filter((host) => host.startsWith('server'))

/** Waits until status.yaml fails with exactly these causes, and returns the first diagnosis. */
export const diagnosed = (cluster: Patient, ...causes: Diagnosis['cause'][]): Promise<Diagnosis> =>
  eventually(async () => {
    const file = join(cluster.dir, 'status.json')
    const output = await cluster.expectFailure('status', 'strict=true', `status_file=${file}`)
    const { diagnoses } = JSON.parse(readFileSync(file, 'utf8')) as { diagnoses: Diagnosis[] }
    assert.deepEqual([...new Set(diagnoses.map(({ cause }) => cause))], causes, JSON.stringify(diagnoses))
    assert.ok(output.includes(`cause: ${diagnoses[0]!.summary}`), output)
    return diagnoses[0]!
  }, 60_000)

/** Runs the commands of the steps as they are printed. `byHand` does the steps without a command. Returns the output. */
export async function follow(
  cluster: Patient,
  steps: readonly Step[],
  byHand: (text: string) => unknown = assert.fail,
): Promise<string> {
  const output: string[] = []
  for (const { text, command, hosts } of steps) {
    if (command === null) await byHand(text)
    else if (hosts.length > 0) for (const host of hosts) output.push(await cluster.sh(host, command))
    else {
      const [, inventory, playbook, words] =
        /^tsplay -i (\S+) (\S+)\.yaml(.*)$/.exec(command) ?? assert.fail(command)
      assert.ok(cluster.inventory.endsWith(inventory!), command)
      output.push(await cluster.play(playbook!, ...words!.split(' -e ').filter(Boolean)))
    }
  }
  return output.join('\n')
}

export const healthy = (cluster: Patient): Promise<string> =>
  eventually(() => cluster.play('status', 'strict=true'))
