import { ExampleCluster } from '../../real/k3s/example.js'
import type { Subject } from '../../real/shared/random/model.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'
import { clusterSettings } from './settings.js'

const lab = openLab(ourLabDir())
const [first, next] = lab.releases as [string, string]
/** Every run and every wait has its own limit. */
export const noTimeout = 0

/** Runs a test on a new cluster, and resets its hosts afterwards. */
export async function withCluster(
  name: 'single' | 'ha',
  test: (subject: Subject) => Promise<unknown>,
  settingNames: readonly string[] = [],
): Promise<void> {
  const cluster = new ExampleCluster(lab, name, { root, program }, [first, next])
  const resetHosts = () => Promise.all([...cluster.hosts, 'agent-2'].map((host) => lab.fresh(host)))
  const settings = settingNames.map((each) => clusterSettings[each]!)
  const packages = settings.flatMap((setting) => setting.package ?? [])
  const reinstall = async (host: string) => {
    await lab.fresh(host)
    if (packages.length > 0) await lab.install(host, ...packages)
  }
  const recreate = async () => {
    await Promise.all([...cluster.hosts, 'agent-2'].map(reinstall))
    await cluster.play('cluster')
  }
  await cluster.copyExample({ cluster_network_check: false })
  for (const { vars } of settings) cluster.set(vars(cluster))
  if (settings.length > 0) log(`TSPLAY_RANDOM_SETTINGS=${settingNames}`)
  const stop = await cluster.serve()
  try {
    await recreate()
    await test({ cluster, recreate, reinstall, selectNextRelease: () => cluster.selectRelease(next) })
  } finally {
    stop()
    await resetHosts()
  }
}

export const log = (line: string) => void process.stderr.write(`${line}\n`)
