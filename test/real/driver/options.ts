import { parseArgs } from 'node:util'
import { testArguments } from '../../arguments.js'

const text = { type: 'string' } as const
const flag = { type: 'boolean' } as const

/** The arguments of `npm run test:real`. test/lab/README.md describes them. */
export const { values: options, positionals: chosenScenarios } = parseArgs({
  args: testArguments,
  allowPositionals: true,
  options: {
    all: flag,
    steps: text,
    keep: flag,
    continue: flag,
    k3s: { ...text, default: process.env.TSPLAY_REAL_K3S ?? '' },
    token: flag,
    tsplay: text,
    earlier: { ...text, default: process.env.TSPLAY_REAL_EARLIER ?? '' },
    plans: flag,
    flannel: { ...text, default: process.env.TSPLAY_REAL_FLANNEL ?? '' },
    kvm: flag,
    'cri-dockerd': { ...text, default: process.env.TSPLAY_LAB_CRI_DOCKERD ?? '' },
  },
})
