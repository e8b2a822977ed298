/** The rules that tasks pass to kube_refuse. */
import { pure } from 'tsplay'
import { newTokenProblems } from 'tsplay/roles/lib/plan/rules/quorum.js'
import { overwriteProblems, survivorProblems } from 'tsplay/roles/lib/plan/rules/restore.js'
import { runtimeProblems } from 'tsplay/roles/lib/plan/rules/runtime.js'
import { allServersProblems } from 'tsplay/roles/lib/plan/rules/servers.js'
import { repairLosses } from 'tsplay/roles/lib/plan/rules/volumes.js'

export const kubeAllServersProblems = pure(allServersProblems)
export const kubeNewTokenProblems = pure(newTokenProblems)
export const kubeOverwriteProblems = pure(overwriteProblems)
export const kubeRepairLosses = pure(repairLosses)
export const kubeRuntimeProblems = pure(runtimeProblems)
export const kubeSurvivorProblems = pure(survivorProblems)
