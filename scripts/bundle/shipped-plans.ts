import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loadPlan } from '../../runner/plan/load.js'
import type { Plan } from '../../runner/plan/plays.js'
import { diskFiles } from '../../runner/syntax/files.js'

const plans = new Map<string, readonly Plan[]>()

/** Returns the plans of all shipped playbooks, cached for the whole build. */
export function shippedPlans(root: string): readonly Plan[] {
  const known = plans.get(root) ?? readPlans(root)
  plans.set(root, known)
  return known
}

function readPlans(root: string): Plan[] {
  const playbooks = readdirSync(join(root, 'playbooks')).filter((name) => name.endsWith('.yaml'))
  return playbooks.map(
    (playbook) =>
      loadPlan({
        // Without an inventory, the plays of both distributions are loaded.
        inventories: [],
        playbooks: [join(root, 'playbooks', playbook)],
        extraVars: new Map(),
        files: diskFiles(),
        cwd: root,
      }).plan,
  )
}
