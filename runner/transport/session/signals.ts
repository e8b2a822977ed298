import { constants } from 'node:os'
import type { ChannelEnd } from './channel.js'

/**
 * Returns the signal that killed a program, reported either directly or as 128 + n by an intermediate shell or su.
 * Do not use this for scripts: their exit codes are reported unchanged, because `exit 137` is indistinguishable from
 * a killed child.
 */
export function deathSignal(end: ChannelEnd): string | undefined {
  if (end.signal !== null) return end.signal.startsWith('SIG') ? end.signal : `SIG${end.signal}`
  if (end.code === null || end.code <= 128) return undefined
  const number = end.code - 128
  return Object.entries(constants.signals).find(([, value]) => value === number)?.[0]
}

/** Returns the last non-blank line for an error message, without control characters and limited to 200 characters. */
export function lastLine(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== '')
  return (lines.at(-1) ?? '')
    .replace(/[\u0000-\u001f\u007f-\u009f]/g, ' ')
    .trim()
    .slice(0, 200)
}
