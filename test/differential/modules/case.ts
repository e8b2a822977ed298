import type { Data, Dice } from '../dice.js'

/** The directory on both hosts that has one directory for each case. */
export const casesRoot = '/srv/twin'

/** The context in which a case is drawn. */
export interface Draw {
  readonly dice: Dice
  /** The case's own directory. */
  readonly dir: string
  /** A name that no other case uses, for users, units and packages. */
  readonly id: string
  /** The address of the web server. */
  readonly url: string
}

/** What the generator may choose for one case. */
export interface Choices {
  /** Values by argument. A boolean or an enumeration that is not listed takes its values from the schema. */
  readonly values: Readonly<Record<string, readonly unknown[]>>
  /** Shell commands that make the starting state. They run in the case's directory. */
  readonly setup: string
  /** Shell commands that print the state outside of that directory. */
  readonly inspect?: string
}

/** How to generate cases of one module. */
export interface Subject {
  readonly module: string
  /** The module's share of the cases. */
  readonly weight: number
  /** The probability of an argument, if it is not the default. */
  readonly odds: Readonly<Record<string, number>>
  /** Groups of arguments of which a case has at most one. */
  readonly exclusive?: readonly (readonly string[])[]
  /** Arguments that are dropped if the case lacks another one. */
  readonly needs?: Readonly<Record<string, string>>
  /** The arguments of the schema that are never drawn, separated by spaces. */
  readonly omitted?: string
  /** The documented result fields that are compared, separated by spaces. */
  readonly results: string
  /** Debian packages that the hosts need. */
  readonly packages?: readonly string[]
  choices(draw: Draw): Choices
}

export interface ModuleCase extends Omit<Choices, 'values'> {
  readonly seed: number
  readonly subject: Subject
  readonly args: Data
  readonly umask: string
  /** The user that the task runs as. */
  readonly user: string
}
