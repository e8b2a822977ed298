import { it } from 'vitest'
import { randomOperations, settingsOf } from '../../real/shared/random/random.js'
import { log, noTimeout, withCluster } from './random.js'

it(
  'random operations on one server',
  () => withCluster('single', (subject) => randomOperations(subject, settingsOf({ steps: 6, log }))),
  noTimeout,
)
