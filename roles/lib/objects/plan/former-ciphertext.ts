import { isVaulted, type Problem, refusal } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { scalarsOf } from '../chart/values.js'
import { isChart } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import type { Entries } from './ownership.js'
import type { Situation } from './situation.js'

function storedTexts(live: KubeObject, cluster: Cluster): string[] {
  if (isChart(live)) return scalarsOf(cluster.releaseOf(live)?.values)
  return live.kind === 'Secret'
    ? scalarsOf(live.data).map((text) => Buffer.from(text, 'base64').toString())
    : scalarsOf(live)
}

/** Up to 0.7.0, a `!vault` value reached the cluster undecrypted. An application may have taken that text as its password. */
export function ciphertextWarnings({ record, cluster }: Situation, { requested }: Entries): Problem[] {
  const wasDecrypted = cluster.isAmong(
    record.entries.flatMap(({ object, isEncrypted }) => (isEncrypted ? object : [])),
  )
  return requested
    .flatMap(({ object, isEncrypted }) => (isEncrypted && !wasDecrypted(object) && cluster.get(object)) || [])
    .filter((live) => storedTexts(live, cluster).some(isVaulted))
    .map((live) =>
      refusal(
        `${cluster.labelOf(live)} has the ciphertext of a !vault value, which changes to the decrypted value`,
        'If an application has stored the ciphertext as its password, change it there too',
      ),
    )
}
