import { z } from 'tsplay'
import { amount, bool, commandText, optionText, type Problem, refusal, text, withCode } from 'tsplay/kit'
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
      provisioned: bool.optional(),
      createsDirectory: bool.optional(),
      backup: z.strictObject({ path: text, time: text }).optional(),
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

export const discardsArgument = z.strictObject({
  discardVolumes: bool.default(false).describe('Whether all volumes may be lost.'),
  discardClaims: z.array(text).readonly().default([]).describe('The PVCs or PVs that may be lost.'),
})

/** What the user has agreed to lose. */
export type Discards = Readonly<Partial<z.output<typeof discardsArgument>>>

export const isDiscarded = (
  { name, claim }: Volume,
  { discardVolumes, discardClaims = [] }: Discards,
): boolean => discardVolumes === true || discardClaims.some((each) => each === claim || each === name)

/** Returns the command that brings back the missing volumes of a backup. */
export const restoreCommand = (backup: string, volumes = 'missing'): string =>
  commandText('restore', { backup, cluster_restore_volumes: volumes })

function ageText(time: string): string {
  const minutes = Math.max(0, Math.floor((Date.now() - Date.parse(time)) / 60_000))
  return minutes < 120
    ? amount(minutes, 'minute')
    : minutes < 2880
      ? amount(Math.floor(minutes / 60), 'hour')
      : amount(Math.floor(minutes / 1440), 'day')
}

/** Says how old the newest copy of a volume is. */
export const backupText = ({ claim, backup }: Volume): string =>
  `${backup!.path} has ${claim} as it was ${ageText(backup!.time)} ago`

/** Returns the remedies that bring volumes back after their loss, one for each backup. */
export const restoreRemedies = (lost: readonly Volume[]): string[] =>
  [
    ...Map.groupBy(
      lost.filter(({ backup }) => backup),
      ({ backup }) => backup!.path,
    ),
  ].map(
    ([path, own]) =>
      `${backupText({ ...own[0]!, claim: own.map(({ claim }) => claim).join(', ') })}. Afterwards, run ${restoreCommand(path)}`,
  )

/**
 * Refuses a change that loses these volumes. `cause` begins the sentence.
 * @param obstacles why each cannot move, by the name of its PV. Undefined if the disk is gone already.
 */
export function lossRefusal(
  lost: readonly Volume[],
  cause = '',
  obstacles?: Readonly<Record<string, string>>,
): Problem {
  const stuck = Map.groupBy(
    lost.filter(({ name }) => obstacles?.[name]),
    ({ name }) => obstacles![name],
  )
  const nameOf = ({ name, claim }: Volume): string => claim ?? name
  const reasons = [...stuck].map(([reason, own]) => `. ${own.map(nameOf).join(', ')} cannot move: ${reason}`)
  const others = lost.filter(({ provisioned }) => obstacles && !provisioned)
  const longhorn = others.some(({ kind }) => kind === 'longhorn')
    ? '; Longhorn moves the replicas of a node with evictionRequested'
    : ''
  return withCode(
    'volume-loss',
    refusal(
      `${cause}these volumes would be lost: ${lost.map(describeVolume).join(', ')}${reasons.join('')}`,
      ...(others.length > 0
        ? [`tsplay moves only the volumes of local-path. Move or delete the others first${longhorn}`]
        : []),
      `To accept the loss, add ${optionText('discard_claims', lost.map(nameOf).join())}`,
      ...restoreRemedies(lost),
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
