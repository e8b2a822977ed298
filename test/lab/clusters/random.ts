import { ExampleCluster } from '../../real/k3s/example.js'
import type { Subject } from '../../real/shared/random/model.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const lab = openLab(ourLabDir())
const [first, next] = lab.releases as [string, string]
/** Every run and every wait has its own limit. */
export const noTimeout = 0

/** Runs a test on a new cluster, and resets its hosts afterwards. */
export async function withCluster(
  name: 'single' | 'ha',
  test: (subject: Subject) => Promise<unknown>,
): Promise<void> {
  const cluster = new ExampleCluster(lab, name, { root, program }, [first, next])
  const resetHosts = () => Promise.all([...cluster.hosts, 'agent-2'].map((host) => lab.fresh(host)))
  const recreate = async () => {
    await resetHosts()
    await cluster.play('cluster')
  }
  await cluster.copyExample({ cluster_network_check: false })
  const stop = await cluster.serve()
  try {
    await recreate()
    await test({ cluster, recreate, selectNextRelease: () => cluster.selectRelease(next) })
  } finally {
    stop()
    await resetHosts()
  }
}

export const log = (line: string) => void process.stderr.write(`${line}\n`)
