import type { PlannedChange } from './complete-plan.js'
import { countsLine } from './counts.js'
import type { Prediction } from './predict.js'

const entriesOf = (changes: readonly PlannedChange[]): object[] =>
  changes.flatMap(({ action, text, kind = null, hosts, details, parts }) =>
    parts.length > 0 ? entriesOf(parts) : { action, kind, text, hosts, details },
  )

/** Formats a plan for programs. Nothing is folded. docs/plan.md lists the fields. */
export function planJson({ plan, hasChanges, redactor }: Prediction): string {
  const data = {
    changed: hasChanges,
    summary: countsLine(plan),
    changes: entriesOf([...plan.changes, ...[...plan.counted.values()].flat()]),
    steps: plan.steps.map(({ text }) => text),
    notes: plan.notes.map(({ text, hosts }) => ({ text, hosts })),
    warnings: plan.warnings.map(({ code = null, cause, at = null, remedies }) => ({
      code,
      cause,
      at,
      remedies,
    })),
    risks: [...plan.risks, ...plan.estimates],
    skipped: plan.skipped,
  }
  return `${JSON.stringify(redactor.clean(data), null, 2)}\n`
}
