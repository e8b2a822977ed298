import { it } from 'vitest'
import { log, noTimeout, withCluster } from '../../lab/clusters/random.js'
import { drawSettings } from '../../lab/clusters/settings.js'
import { randomOperations, settingsOf } from '../../real/shared/random/random.js'

it(
  'random operations on three servers',
  async () => {
    const settings = settingsOf({ log })
    await withCluster(
      'ha',
      (subject) => randomOperations(subject, settings),
      await drawSettings(settings.seed),
    )
  },
  noTimeout,
)

it(
  'a join, a setting and an upgrade while the holder is off',
  () => {
    const replay = 'cut agent-1, spare, max-pods 101, release, apply-skipping, spare, apply-skipping'
    return withCluster('single', (subject) => randomOperations(subject, { ...settingsOf({ log }), replay }))
  },
  noTimeout,
)

it(
  'lost machines between other changes',
  () => {
    const replay = 'reinstall server-1, label r1, apply, remove-and-return server-2, apply, replace server-3'
    return withCluster('ha', (subject) => randomOperations(subject, { ...settingsOf({ log }), replay }))
  },
  noTimeout,
)

/** The shortest forms of sequences that have failed. */
const sequences: readonly (readonly ['single' | 'ha', string])[] = [
  ['ha', 'swap server-2 server-3, max-pods 101, apply'],
  ['ha', 'kill certificates 6, token'],
  ['ha', 'swap server-3 server-2, stop'],
  ['single', 'max-pods 102, mistake typo, cluster'],
  ['ha', 'mistake mixed-up, reboot'],
  ['single', 'stop, reset-holder'],
  ['single', 'fill server-1, certificates'],
  ['single', 'swap agent-1 server-1, backup'],
]

it.each(sequences)(
  'a former failure on %s: %s',
  (name, replay) =>
    withCluster(name, (subject) => randomOperations(subject, { ...settingsOf({ log }), replay })),
  noTimeout,
)
