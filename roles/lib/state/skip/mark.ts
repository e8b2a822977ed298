/** Marks a skipped node until a run has applied the inventory to it. Its value is a `Lack`. */
export const skippedLabel = 'tsplay.dev/skipped'

/** `nodes`: others have joined, which its firewall does not know. `settings`: the inventory may have changed. */
export type Lack = 'nodes' | 'settings'
