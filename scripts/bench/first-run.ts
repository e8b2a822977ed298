import type { Bench } from './bench.js'
import { timeline } from './lib/timeline.js'
import { table } from './page.js'
import { runTsplay } from './process.js'
import { fiveHosts } from './second-run.js'

/** The tasks that only wait for k3s: starting the service, and waiting for the node to become Ready. */
const serviceStartTask = /^(Start k3s|Wait until the node is Ready)$/

/** Measures cluster.yaml on three fresh servers and two fresh agents, and how much of that time is spent waiting for k3s. */
export const firstRun: Bench = {
  name: 'first-run',
  run: {
    on: 'lab',
    async measure(bed) {
      const rows: string[][] = []
      for (let nth = 1; nth <= 3; nth++) {
        await Promise.all(bed.hosts.map(({ name }) => bed.fresh(name)))
        const inventory = bed.write('cluster.yaml', fiveHosts())
        const { seconds, stdout } = await runTsplay(['-i', inventory, 'cluster.yaml', '--output', 'jsonl'])
        const starts = timeline(stdout).filter(({ task }) => serviceStartTask.test(task.name))
        if (starts.length === 0)
          throw new Error('no task of cluster.yaml starts k3s: update serviceStartTask')
        const startupSeconds = starts.reduce((sum, ran) => sum + ran.seconds, 0)
        console.log(
          `first-run: ${seconds.toFixed(1)} s, of it ${startupSeconds.toFixed(1)} s the services' own start`,
        )
        rows.push([
          String(nth),
          seconds.toFixed(1),
          startupSeconds.toFixed(1),
          (seconds - startupSeconds).toFixed(1),
        ])
      }
      return table(['run', 'whole process, s', "services' own start", 'everything else'], rows)
    },
  },
}
