/** The rules that tasks pass to kube_refuse. */
import { pure } from 'tsplay'
import { newTokenProblems } from '../lib/rules/quorum.js'
import { overwriteProblems, survivorProblems } from '../lib/rules/restore.js'
import { runtimeProblems } from '../lib/rules/runtime.js'
import { allServersProblems } from '../lib/rules/servers.js'

export const kubeAllServersProblems = pure(allServersProblems)
export const kubeNewTokenProblems = pure(newTokenProblems)
export const kubeOverwriteProblems = pure(overwriteProblems)
export const kubeRuntimeProblems = pure(runtimeProblems)
export const kubeSurvivorProblems = pure(survivorProblems)
