/** The part of one host or node in a step. `phase` is `tsplay_phase` of a play, or the action of `tsplay_step`. */
interface Turn {
  readonly phase: string
  readonly subject: string
  /** What shows that it has run: `tsplay_step` has its `name`, or a task has made a `change`. A name also counts as a change. */
  readonly proof?: 'name' | 'change' | undefined
}

/** A numbered step of a plan. */
export interface PlannedStep {
  readonly text: string
  readonly turns: readonly Turn[]
}

export interface Checklist {
  /** Names the step that these turns belong to. */
  current(turns: readonly Turn[]): string | undefined
  /** Marks turns as done if they have the planned proof, and names the steps that have advanced. */
  tick(turns: readonly Turn[]): string[]
  isDone(): boolean
}

const keyOf = ({ phase, subject }: Turn): string => `${phase}\n${subject}`

const proves = (done: Turn, { proof }: Turn): boolean =>
  proof === undefined || done.proof === 'name' || done.proof === proof

export function createChecklist(planned: readonly PlannedStep[]): Checklist {
  const steps = planned.map(({ text, turns }, at) => {
    const open = new Map(turns.map((turn) => [keyOf(turn), turn]))
    return { text, number: at + 1, open, size: open.size }
  })
  return {
    current(turns) {
      const step = steps.find(({ open }) => turns.some((turn) => open.has(keyOf(turn))))
      return step && `Step ${step.number} of ${steps.length}`
    },
    tick: (turns) =>
      steps.flatMap(({ text, number, open, size }) => {
        const done = turns.filter((turn) => open.has(keyOf(turn)) && proves(turn, open.get(keyOf(turn))!))
        if (done.length === 0) return []
        for (const turn of done) open.delete(keyOf(turn))
        return `${number}. ${text}${open.size > 0 ? `: ${size - open.size} of ${size}` : ''}`
      }),
    isDone: () => steps.every(({ open }) => open.size === 0),
  }
}
