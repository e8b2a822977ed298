import type { Control } from 'tsplay'

/** Whether a layer of variables belongs to the inventory or the command line. */
export const isUserLayer = (layer = ''): boolean => /(group|host|extra)-vars/.test(layer)

/** Whether the inventory or the command line sets a variable. */
export const isGiven = (scope: Control['scope'], name: string): boolean =>
  isUserLayer(scope.explain?.(name)?.winner?.origin.layer)
