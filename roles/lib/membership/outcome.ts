import { onFailure } from '../kubernetes/api/list.js'

/** What the removal of a node has done. `absent` means that there was nothing to remove. */
export interface Outcome {
  readonly name: string
  readonly outcome: 'gone' | 'absent' | 'kept'
  /** Why the node was kept. */
  readonly reason: string | null
}

/** Removes nodes in turn, and returns the result of a distribution's module. A failure keeps only its own node. */
export async function leaveInTurn<Node extends { readonly name: string }>(
  nodes: readonly Node[],
  leave: (node: Node) => Promise<'gone' | 'absent'>,
): Promise<{ nodes: Outcome[]; changed: boolean }> {
  const outcomes: Outcome[] = []
  for (const node of nodes) {
    const { name } = node
    outcomes.push(
      await leave(node).then(
        (outcome) => ({ name, outcome, reason: null }),
        onFailure((cause): Outcome => ({ name, outcome: 'kept', reason: cause.slice(0, 300) })),
      ),
    )
  }
  return { nodes: outcomes, changed: outcomes.some(({ outcome }) => outcome === 'gone') }
}
