/** An agent, as a rolling change sees it. */
export interface BatchedAgent {
  readonly zone: string
  /** One that does not run yet can join with any batch: nothing stops for it. */
  readonly runs: boolean
}

/** More joins at once are too much for the servers. */
export const largestBatch = 50

/** How many of `total` agents may be restarted at once: a number, or a percentage such as 25%, which is one at least. */
export function agentsAtOnce(limit: string | number, total: number): number {
  const text = String(limit)
  return text.endsWith('%') ? Math.max(1, Math.floor((Number.parseFloat(text) / 100) * total)) : Number(text)
}

/** The sizes of batches, in order: none has more than `atOnce` agents that run, nor such agents of two zones. */
export function batchSizes(agents: readonly BatchedAgent[], atOnce: number): number[] {
  const batches: BatchedAgent[][] = []
  for (const agent of agents) {
    const batch = batches.at(-1)
    const running = batch?.filter(({ runs }) => runs) ?? []
    const fits = !agent.runs || (running.length < atOnce && running.every(({ zone }) => zone === agent.zone))
    if (batch && batch.length < largestBatch && fits) batch.push(agent)
    else batches.push([agent])
  }
  return batches.map((batch) => batch.length)
}
