import { type Diagnostic, InputError } from '../../errors.js'
import { RefusedValueError } from '../../expression/compiled.js'
import { tasksOf } from '../../playbook/check/index.js'
import { allNames } from '../../vars/scope.js'
import type { Run, ShardGuard } from '../context.js'
import { truncateProblems } from './check.js'
import { controllerProblem, nodeProblems } from './keywords.js'
import {
  foreignResultProblem,
  liveHostsProblem,
  variablesSetByPlays,
  variablesSetByTasks,
} from './results.js'

function throwShardProblem({ message, hint }: Diagnostic): never {
  throw new RefusedValueError(message, undefined, hint)
}

/**
 * Creates the run-time checks for problems that check.ts cannot find statically. Reads from hosts of the same shard are
 * rejected too, so that the outcome does not depend on how the hosts are split.
 * @param hosts the hosts of each play, across all shards
 */
export function createShardGuard(
  { plan, options }: Run,
  hosts: readonly (readonly string[] | undefined)[],
): ShardGuard {
  const selected = new Set(hosts.flat())
  const results = variablesSetByPlays(plan.plays.filter((_, index) => hosts[index]?.length !== 0))
  const guard: ShardGuard = {
    rejectLiveHostList: (name) => throwShardProblem(liveHostsProblem(name)),
    checkIncluded(nodes) {
      const problems = nodeProblems(nodes, options.isInPod ? 'pod' : 'process')
      if (problems.length > 0) throw new InputError(truncateProblems(problems))
      for (const name of variablesSetByTasks(nodes.flatMap(tasksOf))) results.add(name)
    },
    checkLocal() {
      if (options.isInPod) throwShardProblem(controllerProblem())
    },
    hostVarsView(run, reader, { name: other }) {
      if (other === reader.name || !selected.has(other)) return run
      const checkRead = (name: string): void => {
        if (name === allNames) throwShardProblem(foreignResultProblem('hostvars', other))
        // Computed variable names are not known statically, so look for them among the reading host's own variables.
        if (results.has(name) || reader.variables.has(name) || reader.included.has(name))
          throwShardProblem(foreignResultProblem(name, other))
      }
      const onVariable = (name: string): void => {
        run.onVariable?.(name)
        if (name !== allNames) checkRead(name)
      }
      return { ...run, onVariable, shard: { ...guard, checkRead } }
    },
  }
  return guard
}
