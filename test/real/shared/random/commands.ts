import * as fc from 'fast-check'
import { boot, cut, fillDisk, swap } from './faults.js'
import { writeInventory } from './inventory.js'
import {
  badFlags,
  holder,
  isSettled,
  type Model,
  refusedMistakes,
  spare,
  type Wanted,
  type World,
} from './model.js'
import { writeData } from './observe.js'
import { type Interruption, operate, operations } from './operations.js'
import { repair } from './repair.js'

/** A command is a line of words, such as `cut server-2`, so that a sequence can be printed and run again. */
interface Kind {
  readonly weight: number
  /** The choices for each argument. */
  choices?(hosts: readonly string[]): (readonly string[])[]
  isAllowed?(model: Model, ...words: string[]): boolean
  run(model: Model, world: World, ...words: string[]): unknown
  /** Set if it neither runs tsplay nor makes a fault. */
  readonly isNoStep?: true
}

function edit(model: Model, world: World, change: Wanted): void {
  Object.assign(model.wanted, change)
  writeInventory(world, model)
}

const setting = (name: 'label' | 'maxPods' | 'manifest', ...values: string[]): Kind => ({
  weight: 3,
  isNoStep: true,
  choices: () => [[...values, 'none']],
  run: (model, world, value) => edit(model, world, { [name]: value === 'none' ? undefined : value }),
})

const fault = (kind: Kind): Kind => ({
  ...kind,
  async run(model, ...rest) {
    const isFirst = !model.isHurt
    model.isHurt = true
    await kind.run(model, ...rest)
    model.isHolderCut = isFirst && model.down.includes(holder)
  },
})

const reinstall = (world: World, host: string) => world.reinstall?.(host) ?? world.cluster.lab.fresh(host)

const mayRun = (model: Model, name: string) => operations[name]!.isAllowed?.(model) ?? true

const interrupted = (by: Interruption['by'], weight: number): Kind => ({
  weight,
  choices: () => [
    ['apply', 'apply', 'apply', 'cluster', 'upgrade', 'certificates', 'token', 'restore', 'remove', 'backup'],
    ['1', '2', '3', '4', '5', '6', '8', '10', '12', '16'],
  ],
  isAllowed: (model, name) =>
    mayRun(model, name!) &&
    !(isSettled(model) && ['apply', 'cluster', 'upgrade'].includes(name!)) &&
    (by === 'kill' || model.full === undefined),
  run: (model, world, name, after) => operate(model, world, name!, { by, after: Number(after) }),
})

/** The loss of a machine that the cluster can do without, followed by its repair. */
const loss = (
  lose: (model: Model, world: World, host: string) => Promise<unknown>,
  needsAddress = false,
): Kind => ({
  weight: 2,
  choices: (hosts) => [hosts.map((host) => (host === holder ? spare : host))],
  isAllowed: (model, host) =>
    isSettled(model) &&
    model.swapped === undefined &&
    !(needsAddress && model.wanted.hasSpare) &&
    (host === spare ? model.wanted.hasSpare === true && !model.isScaledDown : model.servers.length > 2),
  async run(model, world, host) {
    model.isHurt = true
    await lose(model, world, host!)
    await repair(model, world)
  },
})

const weights: Record<string, number> = {
  apply: 12,
  'apply-skipping': 6,
  plan: 3,
  status: 2,
  backup: 3,
  restore: 2,
  cluster: 2,
  'scale-down': 3,
  'scale-up': 3,
  rejoin: 2,
}

export const kinds: Readonly<Record<string, Kind>> = {
  ...Object.fromEntries(
    Object.keys(operations).map((name): [string, Kind] => [
      name,
      {
        weight: weights[name] ?? 1,
        isAllowed: (model) => mayRun(model, name),
        run: (model, world) => operate(model, world, name),
      },
    ]),
  ),
  label: setting('label', 'r1', 'r2'),
  'max-pods': setting('maxPods', '101', '102'),
  manifest: setting('manifest', 'a', 'b'),
  spare: {
    weight: 3,
    isNoStep: true,
    isAllowed: ({ isScaledDown }) => !isScaledDown,
    run: (model, world) => edit(model, world, { hasSpare: !model.wanted.hasSpare }),
  },
  release: {
    weight: 1,
    isNoStep: true,
    isAllowed: ({ wanted, unfinished }) => !wanted.isUpgraded && !unfinished?.includes('restore'),
    async run(model, world) {
      await world.selectNextRelease()
      model.wanted.isUpgraded = true
    },
  },
  write: {
    weight: 4,
    isNoStep: true,
    isAllowed: ({ isHurt }) => !isHurt,
    run(model, world) {
      model.writes++
      return writeData(model, world)
    },
  },
  mistake: {
    weight: 4,
    choices: () => [[...refusedMistakes, ...badFlags, ...badFlags]],
    run: (model, world, mistake) => edit(model, world, { mistake: mistake as Wanted['mistake'] }),
  },
  correct: {
    weight: 14,
    isNoStep: true,
    isAllowed: ({ wanted }) => wanted.mistake !== undefined,
    run: (model, world) => edit(model, world, { mistake: undefined }),
  },
  kill: interrupted('kill', 7),
  'cut-during': interrupted('cut', 2),
  cut: fault({
    weight: 3,
    choices: (hosts) => [hosts],
    isAllowed: ({ down }, host) => !down.includes(host!),
    run: (model, world, host) => cut(model, world, host!),
  }),
  boot: { weight: 8, isNoStep: true, isAllowed: ({ down }) => down.length > 0, run: boot },
  fill: fault({
    weight: 2,
    choices: (hosts) => [hosts],
    isAllowed: ({ down, full }, host) => full === undefined && !down.includes(host!),
    run: (model, world, host) => fillDisk(model, world, host!),
  }),
  swap: fault({
    weight: 1,
    choices: (hosts) => [hosts, hosts],
    isAllowed: ({ down, swapped }, a, b) => a !== b && swapped === undefined && down.length === 0,
    run(model, world, a, b) {
      model.mayBeDown = true
      return swap(model, world, a!, b!)
    },
  }),
  reinstall: loss((_, world, host) => reinstall(world, host)),
  replace: loss(async (model, world, host) => {
    await reinstall(world, host)
    await swap(model, world, host, spare)
  }, true),
  'remove-and-return': loss(async (model, world, host) => {
    await cut(model, world, host)
    await world.cluster.play('remove-node', `node=${host}`)
    await boot(model, world)
  }),
  repair: { weight: 22, isAllowed: ({ isHurt }) => isHurt, run: repair },
}

/** Generates the line of a command. */
export const anyLine = (servers: readonly string[]): fc.Arbitrary<string> =>
  fc.oneof(
    ...Object.entries(kinds).map(([name, { weight, choices }]) => ({
      weight,
      arbitrary: fc
        .tuple(...(choices?.([...servers, holder]) ?? []).map((words) => fc.constantFrom(...words)))
        .map((words) => [name, ...words].join(' ')),
    })),
  )
