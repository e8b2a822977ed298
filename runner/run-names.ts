/** The names by which playbooks and the engine steer each other. docs/role-code.md#plans-of-your-own-playbooks has the public ones. */

/** The variables that the engine gives to a run. */
export const engineVariables = {
  /** Whether a real run shows the outline of the summary `Plan` as soon as a task sets it. */
  announces: 'tsplay_announces',
  /** The summaries of the approved plan, in the run that applies it. */
  approved: 'tsplay_approved',
  /** Whether the run saves or reads a plan file, and so needs `planKey`. */
  needsKey: 'tsplay_needs_key',
  /** Whether the command prints only the summary `Result`. */
  result: 'tsplay_result',
} as const

/** The variables that playbooks set for the engine. */
export const playbookVariables = {
  /** The phrases of a task's changes, in the plan. */
  changes: 'tsplay_changes',
  /** The name that the user must type to approve the plan. */
  confirmation: 'tsplay_confirmation',
  /** The remedies for a host that does not answer. */
  noAnswer: 'tsplay_no_answer',
  /** In an inventory: the variables and groups that are not meant for tsplay. */
  ownNames: 'tsplay_own_names',
  /** The passes that follow, each with `name` and `vars`: see engine/passes.ts. */
  passes: 'tsplay_passes',
  /** The phase of a play, which ticks a step of the outline. */
  phase: 'tsplay_phase',
  /** The secret for the digests of a saved plan. */
  planKey: 'tsplay_plan_key',
  /** An action and its subjects, such as `[restart, web-1]`. */
  step: 'tsplay_step',
  /** The topic of a task, by which an outline covers it. */
  topic: 'tsplay_topic',
} as const

/** The group whose hosts later plays leave out. */
export const skippedGroup = 'tsplay_skipped'
