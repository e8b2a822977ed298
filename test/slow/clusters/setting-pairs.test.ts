import { expect, it } from 'vitest'
import { log, noTimeout, withCluster } from '../../lab/clusters/random.js'
import { clusterSettings } from '../../lab/clusters/settings.js'
import { operations } from '../../real/shared/random/operations.js'
import { replay } from '../../real/shared/random/random.js'

/** Every operation, in an order in which the model allows it. */
const sequence = [
  'spare, apply, plan, status, scale, scale-down, scale-up, rejoin, rejoin-server, remove, cluster, reset, apply',
  'rejoin-holder, remove-holder, reset-holder, certificates, token, encryption, reboot',
  'backup, restore-unconfirmed, restore, stop, repair, release, upgrade, cut agent-1, apply-skipping',
].join(', ')

it.each(Object.keys(clusterSettings))(
  'every operation works with the setting %s.',
  (setting) =>
    withCluster(
      // Only several servers move that address.
      setting === 'api-vip' ? 'ha' : 'single',
      async (subject) =>
        expect(await replay(subject, sequence, log)).toEqual(expect.arrayContaining(Object.keys(operations))),
      [setting],
    ),
  noTimeout,
)
