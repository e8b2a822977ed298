/** An agent in a rolling change. */
export interface BatchedAgent {
  readonly zone: string
  /** Whether the agent is running. A new agent causes no downtime, so it can be part of any batch. */
  readonly runs: boolean
}

/** The maximum batch size. More simultaneous joins would overload the servers. */
export const largestBatch = 50

/** Returns how many agents may restart at once. `limit` is a number, or a percentage of `total` that yields at least 1. */
export function agentsAtOnce(limit: string | number, total: number): number {
  const text = String(limit)
  return text.endsWith('%') ? Math.max(1, Math.floor((Number.parseFloat(text) / 100) * total)) : Number(text)
}

/** Returns the batch sizes in order. Each batch has at most `atOnce` running agents, all in the same zone. */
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

/** Whether a value is a number or a percentage. */
export const isAgentLimit = (limit: unknown): boolean => /^(-?\d+|\d+(\.\d+)?%)$/.test(String(limit).trim())
