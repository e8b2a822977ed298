import type { RunEvent } from '../../events.js'
import type { ExitCode } from '../../exit-codes.js'
import type { Outline } from '../../modules/control/outline.js'
import { problemText } from '../../problems.js'
import type { Announcement } from '../../report/brief.js'
import { engineVariables } from '../../run-names.js'
import type { Redactor } from '../../secrets/redact.js'
import type { AppOptions } from '../options/options.js'
import type { ProcessContext } from '../process-context.js'
import { completePlan } from './complete-plan.js'
import { type Interceptor, type Loaded, planTitle, redactedTexts } from './predict.js'
import { planRows } from './text.js'

/** Tasks print their warnings themselves, so the plan repeats none. */
function announcementOf(outline: Outline, redactor: Redactor): Announcement {
  const warnings = outline.warnings.map(problemText)
  const risks = outline.risks.filter((risk) => !warnings.includes(risk))
  const plan = completePlan({ ...outline, warnings: [], risks }, [])
  return {
    title: planTitle,
    rows: redactedTexts(planRows(plan, false), redactor),
    steps: redactedTexts(plan.steps, redactor),
  }
}

/** Runs once, for real. The reporter gets each outline as soon as the playbook sets it. No event has it. */
export function runAnnounced(
  loaded: Loaded,
  options: AppOptions,
  context: ProcessContext,
): Promise<ExitCode> {
  let unread: Announcement | undefined
  const intercept: Interceptor = (event, { summaries, redactor }): RunEvent => {
    const outline = event.type === 'task_finished' && summaries.get(planTitle)?.outline
    if (outline) {
      unread = announcementOf(outline, redactor)
      summaries.delete(planTitle)
    }
    return event
  }
  const takeAnnouncement = (): Announcement | undefined => {
    const taken = unread
    unread = undefined
    return taken
  }
  const extraVars = new Map([...options.extraVars, [engineVariables.announces, true]])
  return loaded.run({ ...options, extraVars }, { ...context, takeAnnouncement }, intercept)
}
