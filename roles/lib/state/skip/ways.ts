import { type Problem, type Remedy, refusal } from 'tsplay/kit'

export const removeNode = (node: string): Remedy => ({
  text: 'If it is gone for good, remove it',
  command: 'remove-node',
  options: { node },
})

/** Refuses a change that needs an agent that does not answer. */
export const needsAgent = (cause: string, node: string): Problem =>
  refusal(cause, `Start ${node}, and repeat the command`, removeNode(node))

export const lockout = (change: string, node: string): Problem =>
  needsAgent(`${node} does not respond, and ${change} would lock it out`, node)
