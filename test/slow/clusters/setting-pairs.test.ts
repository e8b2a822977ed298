import { expect, it } from 'vitest'
import { log, noTimeout, withCluster } from '../../lab/clusters/random.js'
import { clusterSettings } from '../../lab/clusters/settings.js'
import { operations } from '../../real/shared/random/operations.js'
import { replay } from '../../real/shared/random/random.js'

/** Every operation, in an order in which the model allows it. */
const sequence = [
  'spare, apply, plan, status, scale, scale-down, scale-up, rejoin, rejoin-server, remove, apply, reset, cluster, apply',
  'rejoin-holder, remove-holder, reset-holder, certificates, token, encryption, reboot',
  'backup, restore-unconfirmed, restore, stop, repair, release, upgrade, cut agent-1, apply-skipping',
].join(', ')

/** A cluster with several settings pairs each of them with each operation. */
const clusters = [
  ['single', ['sources-ufw', 'sized-pool', 'data-dir']],
  ['ha', ['sources', 'api-vip', 'token', 'proxy']],
] as const

it('a cluster has each setting', () => {
  expect(clusters.flatMap(([, settings]) => settings).sort()).toEqual(Object.keys(clusterSettings).sort())
})

it.each(clusters)(
  'every operation works on %s with %j',
  (name, settings) =>
    withCluster(
      name,
      async (subject) =>
        expect(await replay(subject, sequence, log)).toEqual(expect.arrayContaining(Object.keys(operations))),
      settings,
    ),
  noTimeout,
)
