/** The part of one host or node in a step. `phase` is `tsplay_phase` of a play, or the action of `tsplay_step`. */
interface Turn {
  readonly phase: string
  readonly subject: string
}

/** A numbered step of a plan. */
export interface PlannedStep {
  readonly text: string
  readonly turns: readonly Turn[]
}

export interface Checklist {
  /** Names the step that these turns belong to. */
  current(turns: readonly Turn[]): string | undefined
  /** Marks turns as done, and names the steps that have advanced. */
  tick(turns: readonly Turn[]): string[]
}

const keyOf = ({ phase, subject }: Turn): string => `${phase}\n${subject}`

export function createChecklist(planned: readonly PlannedStep[]): Checklist {
  const steps = planned.map(({ text, turns }, at) => {
    const open = new Set(turns.map(keyOf))
    return { text, number: at + 1, open, size: open.size }
  })
  const stepsOf = (turns: readonly Turn[]) =>
    steps.filter(({ open }) => turns.some((turn) => open.has(keyOf(turn))))
  return {
    current(turns) {
      const [step] = stepsOf(turns)
      return step && `Step ${step.number} of ${steps.length}`
    },
    tick: (turns) =>
      stepsOf(turns).map(({ text, number, open, size }) => {
        for (const turn of turns) open.delete(keyOf(turn))
        return `${number}. ${text}${open.size > 0 ? `: ${size - open.size} of ${size}` : ''}`
      }),
  }
}
