import type { z } from 'zod'
import type { Scope } from '../../expression/compiled.js'
import type { Reason } from '../../problems.js'
import type { VarsRequest } from '../../vars/include.js'
import type { Controller, FieldTypes, ModuleDoc, ResultFields } from '../kit/module.js'
import type { OutlinedSummary } from './outline.js'

/** The engine API available to control modules. */
export interface Control {
  readonly host: string
  readonly checkMode: boolean
  /** How many times `-v` was given. */
  readonly verbosity: number
  readonly scope: Scope
  /** Evaluates a list of conditions in order and returns the source text of the first false one. */
  firstFalse(argument: string): string | undefined
  /** Prompts the user for input. @throws ModuleFailure if there is no terminal */
  prompt(text: string, options: { private: boolean }): Promise<string>
  /** Sleeps. If `text` is given, it is displayed, and the user can press Enter to continue early. */
  sleep(ms: number, text?: string): Promise<void>
  /** Loads variable files for the host and returns their paths. @throws ModuleFailure */
  includeVariables(
    request: VarsRequest & Readonly<Partial<Record<'name' | 'hash_behaviour', string | undefined>>>,
    /** Gets their values if the task registers its result. */
    onValues?: (values: Readonly<Record<string, unknown>>) => void,
  ): readonly string[]
  /** Adds a host to inventory groups for the rest of the run, creating the host and the groups if needed. */
  addToInventory(host: string, groups: readonly string[], more: AddHostOptions): void
  /** Takes back what `addToInventory` did for these hosts. The current play keeps them. */
  forgetHosts(hosts: readonly string[]): void
  /** Replaces facts of the host, until they are gathered again. */
  replaceFacts(facts: object): void
  /** Access to files on the controller. */
  readonly files: Pick<Controller, 'readFile' | 'digest'>
  /** Masks the secrets that the run knows, for text that goes to a file instead of the output. */
  redact(text: string): string
  /** Records custom statistics for the recap. */
  addStats(data: Readonly<Record<string, unknown>>, options: { perHost: boolean; aggregate: boolean }): void
  /** Adds a section to the end of the run's output, replacing any earlier section with the same title. */
  setSummary(summary: OutlinedSummary): void
}

export interface AddHostOptions {
  /** The parents of newly created groups. Defaults to `all`. */
  readonly parents?: readonly string[]
  readonly vars?: ReadonlyMap<string, unknown>
}

export interface ControlResult {
  readonly changed?: boolean
  /** The reason the task was skipped. */
  readonly skipped?: string
  readonly fields?: ResultFields
  /** A value to print at every verbosity level. */
  readonly says?: unknown
  /** Printed after the lines of `says`. A plan lists them among its warnings. */
  readonly warnings?: readonly Reason[]
  /** Variables to set for this host for the rest of the run. */
  readonly facts?: Readonly<Record<string, unknown>>
}

/** A module that runs on the controller and works on the run's variables. It contacts no host and also runs in check mode. */
export interface ControlModule<A = unknown, R extends ControlResult = ControlResult> {
  readonly name: string
  readonly doc: ModuleDoc
  readonly args: z.ZodType<A>
  readonly freeForm?: string
  /** Whether to run only for the first host of a batch, because the effect is the same for all hosts. */
  readonly once?: true
  /** Whether the module only reads variables, so that host state prefetched for later tasks stays valid (see `canPrefetch`). */
  readonly readOnly?: true
  /** The host variables that the module sets, if that is its only effect. `arguments` means one variable per argument. */
  readonly sets?: readonly string[] | 'arguments'
  /** Arguments that are bare JavaScript conditions. */
  readonly conditions?: readonly string[]
  /** Arguments that are bare JavaScript expressions and are evaluated to a value. */
  readonly expressions?: readonly string[]
  run(args: A, control: Control): Promise<R> | R
}

/** Declares a control module, inferring the types of its arguments and result. */
export function defineControl<A, R extends ControlResult = ControlResult>(
  module: ControlModule<A, R>,
): ControlModule & FieldTypes<R['fields']> {
  return module as ControlModule
}
