import { z } from 'tsplay'
import { text } from 'tsplay/kit'
import type { Spec } from '../state/spec.js'
import type { State } from '../state/state.js'

/** A value that typed code has built, and that is too large to validate again. */
export const typed = <T>(description: string) => z.unknown().describe(description) as z.ZodType<T>

export const clusterArguments = { spec: typed<Spec>('`kube_spec`'), state: typed<State>('`kube_state`') }

const value = z.string().nullable().optional()

export const setting = z.strictObject({ name: text, before: value, after: value })
