import { it } from 'vitest'
import { randomOperations, settingsOf } from '../../real/shared/random/random.js'
import { log, noTimeout, withCluster } from './random.js'
import { drawSettings } from './settings.js'

it(
  'random operations on one server',
  async () => {
    const settings = settingsOf({ steps: 6, log })
    await withCluster(
      'single',
      (subject) => randomOperations(subject, settings),
      await drawSettings(settings.seed),
    )
  },
  noTimeout,
)
