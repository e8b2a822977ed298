import pLimit, { type LimitFunction } from 'p-limit'

export type Limit = LimitFunction

/** Limits concurrency to `count`. Calls that are still queued when the queue is cleared are rejected and never start. */
export function createLimit(count: number): Limit {
  return pLimit({ concurrency: count, rejectOnClear: true })
}
