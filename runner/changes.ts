/** `run` executes a program whose effect is unknown. `refresh` renews a cache, which a plan does not list. */
export type Action = 'create' | 'change' | 'delete' | 'run' | 'refresh'

/** One thing that a module does. */
export interface DescribedChange {
  readonly action: Action
  /** A path, a package, a rule. */
  readonly subject: string
  /** A more exact word than the action, such as `install`. */
  readonly verb?: string | undefined
  /** Properties that change with it, such as `mode 0644 → 0600`. */
  readonly attributes?: readonly string[] | undefined
  /** The data that it destroys, as a sentence. A plan always shows it. */
  readonly loss?: string | undefined
}

/** An entry of a module's summary. Plain text counts as the action `change`. */
export type Phrase = string | DescribedChange

export const creation = (subject: string, verb?: string): DescribedChange => ({
  action: 'create',
  subject,
  verb,
})

export const deletion = (subject: string, verb = 'remove'): DescribedChange => ({
  action: 'delete',
  subject,
  verb,
})

/** Describes the change to a module's `state`. */
export const presence = (isPresent: boolean, subject: string, verb?: string): DescribedChange =>
  isPresent ? creation(subject, verb) : deletion(subject)

export const execution = (subject: string): DescribedChange => ({ action: 'run', subject })

/** Describes a deletion that loses the user's data. */
export const destruction = (subject: string, verb?: string): DescribedChange => ({
  ...deletion(subject, verb),
  loss: `the data of ${subject} is lost`,
})

/** Returns a summary as the phrases that events and messages have. */
export const phraseTexts = (summary: readonly Phrase[]): string[] =>
  summary.flatMap((phrase) =>
    typeof phrase === 'string'
      ? phrase
      : [`${phrase.verb ?? phrase.action} ${phrase.subject}`, ...(phrase.attributes ?? [])],
  )
