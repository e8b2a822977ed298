import assert from 'node:assert/strict'
import type { Step, Summary } from '../../../roles/kube_plan/lib/summary.js'
import type { Report } from '../driver/report.js'

export function planIn({ summaries }: Report): Summary {
  const plan = summaries.find(({ title }) => title === 'Plan')?.data
  assert.ok(plan, 'the run has no plan')
  return plan as Summary
}

/** Returns the steps with these actions in their order, each as `ACTION NODE`. */
export const stepsIn = ({ steps }: Summary, ...actions: Step['action'][]): string[] =>
  steps
    .filter(({ action }) => actions.includes(action))
    .flatMap(({ action, nodes }) => nodes.map((node) => `${action} ${node}`))
