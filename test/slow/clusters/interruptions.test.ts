import { it } from 'vitest'
import { interruptInLab } from '../../lab/clusters/interruptions.js'
import { noTimeout } from '../../lab/clusters/random.js'
import { type CommandName, commands } from '../../real/interruptions/commands.js'

it.each(Object.keys(commands) as CommandName[])('interrupts %s.', (name) => interruptInLab(name), noTimeout)
