import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loadPlan, type PlanOptions } from '../../runner/playbook/load.js'
import type { Play } from '../../runner/playbook/plays.js'
import type { Files } from '../../runner/syntax/files.js'

/** Returns the plays of all shipped playbooks: once for both distributions, and once for each. */
export function shippedPlays(root: string, files: Files): Play[] {
  const playbooks = readdirSync(join(root, 'playbooks')).filter((name) => name.endsWith('.yaml'))
  const inventories = [join(root, 'inventories/ha.yaml')]
  return playbooks.flatMap((name) => {
    const options = { playbooks: [join(root, 'playbooks', name)], files, cwd: root }
    return [
      // Without an inventory, the plays of both distributions are loaded. An error in them fails the build.
      ...loadPlan({ ...options, inventories: [], extraVars: new Map() }).plan.plays,
      ...['k3s', 'kubeadm'].flatMap((distribution) =>
        readPlays({ ...options, inventories, extraVars: new Map([['distribution', distribution]]) }),
      ),
    ]
  })
}

/** Stops before the checks, because some playbooks need options, or refuse a distribution. */
function readPlays(options: PlanOptions): readonly Play[] {
  let plays: readonly Play[] = []
  const stop = new Error('the plan is read')
  try {
    loadPlan({
      ...options,
      onRead(plan) {
        plays = plan.plays
        throw stop
      },
    })
  } catch (error) {
    if (error !== stop) throw error
  }
  return plays
}
