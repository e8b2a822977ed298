import { it } from 'vitest'
import { interruptInLab } from './interruptions.js'
import { noTimeout } from './random.js'

it.each(['scale-down', 'certificates'] as const)(
  'interrupts %s.',
  (name) => interruptInLab(name, { sample: 1 }),
  noTimeout,
)
