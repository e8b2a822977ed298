import { it } from 'vitest'
import { isNightly } from '../../nightly.js'
import { Cluster } from '../../real/cluster.js'
import type { Subject } from '../../real/shared/random/model.js'
import { randomOperations, settingsOf } from '../../real/shared/random/random.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

const lab = openLab(ourLabDir())
const [first, next] = lab.releases as [string, string]
/** Every run and every wait has its own limit. */
const noTimeout = 0

async function withCluster(
  name: 'single' | 'ha',
  test: (subject: Subject) => Promise<unknown>,
): Promise<void> {
  const cluster = new Cluster(lab, name, { root, program }, [first, next])
  const resetHosts = () => Promise.all([...cluster.hosts, 'agent-2'].map((host) => lab.fresh(host)))
  const recreate = async () => {
    await resetHosts()
    await cluster.play('cluster')
  }
  await cluster.configure({ cluster_network_check: false })
  const stop = await cluster.serve()
  try {
    await recreate()
    await test({ cluster, program, recreate, selectNextRelease: () => cluster.selectRelease(next) })
  } finally {
    stop()
    await resetHosts()
  }
}

const log = (line: string) => void process.stderr.write(`${line}\n`)

it(
  'random operations on one server',
  () => withCluster('single', (subject) => randomOperations(subject, settingsOf({ steps: 6, log }))),
  noTimeout,
)

if (isNightly)
  it(
    'random operations on three servers',
    () => withCluster('ha', (subject) => randomOperations(subject, settingsOf({ log }))),
    noTimeout,
  )

/** The shortest forms of sequences that have failed. */
const sequences: readonly (readonly ['single' | 'ha', string])[] = [
  ['ha', 'swap server-2 server-3, max-pods 101, apply'],
  ['ha', 'kill certificates 6, token'],
  ['ha', 'swap server-3 server-2, stop'],
  ['single', 'max-pods 102, mistake typo, cluster'],
  ['ha', 'mistake mixed-up, reboot'],
  ['single', 'stop, reset-holder'],
  ['single', 'fill server-1, certificates'],
  ['single', 'swap agent-1 server-1, backup'],
]

if (isNightly)
  it.each(sequences)(
    'a former failure on %s: %s',
    (name, replay) =>
      withCluster(name, (subject) => randomOperations(subject, { ...settingsOf({ log }), replay })),
    noTimeout,
  )
