import { z } from 'tsplay'
import { bool, optionText, type Problem, problemText, refusal, text, withCode } from 'tsplay/kit'
import type { Volume } from './volumes.js'

export const volumesArgument = z
  .array(
    z.strictObject({
      name: text,
      claim: text.nullable(),
      released: bool,
      kind: z.enum(['node', 'zone', 'longhorn', 'shared']),
      path: text.nullable(),
      nodes: z.array(text),
      keepers: z.array(text),
      unlocated: bool.optional(),
    }),
  )
  .default([])
  .describe('The volumes of the cluster, from `kube_volumes`.')

/** Returns the volumes that no remaining node has if these nodes leave. */
export const lostVolumes = (volumes: readonly Volume[], leaving: readonly string[]): Volume[] =>
  volumes.filter(
    ({ nodes, keepers }) =>
      nodes.some((node) => leaving.includes(node)) && keepers.every((node) => leaving.includes(node)),
  )

/** Names a volume by its claim, with its nodes: `shop/orders on agent-1`. */
export function describeVolume({ name, claim, released, kind, nodes }: Volume): string {
  const notes = [...(released ? ['released'] : []), ...(kind === 'longhorn' ? ['Longhorn'] : [])]
  const label = claim ?? `${name} (no PVC)`
  const place = nodes.length > 0 && kind !== 'zone' ? ` on ${nodes.join(' and ')}` : ''
  return label + (notes.length > 0 ? ` (${notes.join(', ')})` : '') + place
}

/** Returns `lossRefusal` as a message, or undefined if no volume is lost. */
export const lossProblem = (lost: readonly Volume[]): string | undefined =>
  lost.length === 0 ? undefined : problemText(lossRefusal(lost))

/** Refuses a change that loses these volumes. `cause` begins the sentence. */
export function lossRefusal(lost: readonly Volume[], cause = ''): Problem {
  const advice = lost.some(({ kind }) => kind === 'longhorn')
    ? 'Move or delete them first; Longhorn moves the replicas of a node with evictionRequested'
    : 'Move or delete them first'
  return withCode(
    'volume-loss',
    refusal(
      `${cause}these volumes would be lost: ${lost.map(describeVolume).join(', ')}`,
      advice,
      `To accept the loss, add ${optionText('discard_volumes')}`,
    ),
  )
}

/** Returns a function that counts the volumes that are lost if the nodes of some hosts leave. */
export function lossCounter(
  volumes: readonly Volume[],
  nodes: readonly { readonly name: string; readonly host: string | null }[],
): (hosts: readonly string[]) => number {
  const names = new Map(nodes.map(({ host, name }) => [host, name]))
  return (hosts) =>
    lostVolumes(
      volumes,
      hosts.flatMap((host) => names.get(host) ?? []),
    ).length
}
