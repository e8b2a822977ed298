import { renderInventory } from '../../test/lab/inventory.js'
import { labDir } from '../../test/lab/paths.js'
import { readState } from '../../test/lab/state.js'
import type { Build } from './builds.js'
import type { BenchHost } from './lib/inventory.js'
import { runTsplay } from './process.js'
import type { TestBed } from './test-bed.js'

/** Three servers and two agents with the k3s stand-in. */
export interface Cluster {
  /** The build that has created it. Two builds may configure a node differently, so they share no cluster. */
  readonly build: Build
  readonly inventory: string
  readonly hosts: readonly BenchHost[]
}

/** Creates a new cluster on the first or the second half of the hosts. */
export async function createCluster(bed: TestBed, build: Build, half: 0 | 1): Promise<Cluster> {
  const state = readState(labDir())!
  const halfOf = <T>(all: readonly T[]): T[] => all.slice(5 * half, 5 * half + 5)
  const hosts = halfOf(state.hosts).map((host, index) => ({
    ...host,
    kind: index < 3 ? ('server' as const) : ('agent' as const),
  }))
  for (const { name } of hosts) await bed.fresh(name)
  const inventory = bed.write(`cluster-${half}.yaml`, renderInventory(labDir(), { ...state, hosts }))
  await runTsplay(['-i', inventory, 'cluster.yaml', '--output', 'plain'], { cwd: build.root })
  return { build, inventory, hosts: halfOf(bed.hosts) }
}
