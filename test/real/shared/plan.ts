import assert from 'node:assert/strict'
import type { Step, Summary } from '../../../roles/lib/plan/summary.js'
import type { Cluster } from '../driver/cluster.js'
import type { Report } from '../driver/report.js'

export const findPlan = ({ summaries }: Report) =>
  summaries.find(({ title }) => title === 'Plan')?.data as Summary | undefined

export const planIn = (report: Report): Summary => findPlan(report) ?? assert.fail('the run has no plan')

/** Runs a playbook in check mode, and returns the data of its plan. */
export const readPlan = async (cluster: Cluster, playbook: string, ...words: string[]): Promise<Summary> =>
  planIn(await cluster.report(playbook, ...words, '--check'))

/** Returns the steps with these actions in their order, each as `ACTION NODE`. */
export const stepsIn = ({ steps }: Summary, ...actions: Step['action'][]): string[] =>
  steps
    .filter(({ action }) => actions.includes(action))
    .flatMap(({ action, nodes }) => nodes.map((node) => `${action} ${node}`))
