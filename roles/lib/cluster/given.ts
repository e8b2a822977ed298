import type { Control } from 'tsplay'

/** Whether the inventory or the command line sets a variable. */
export const isGiven = (scope: Control['scope'], name: string): boolean =>
  /(group|host|extra)-vars/.test(scope.explain?.(name)?.winner?.origin.layer ?? '')
