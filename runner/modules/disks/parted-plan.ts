import { creation, destruction } from '../../changes.js'
import { type Change, ModuleFailure, type Resource } from '../kit/module.js'
import { overwriting, type Signature } from './device.js'
import { type PartedArgs as Args, splitPosition } from './parted-args.js'
import type { Partition, PartitionTable } from './partition-table.js'

export interface DiskState {
  /** The table in the unit that the task requested. */
  readonly inRequestedUnit: PartitionTable
  readonly inBytes: PartitionTable
  readonly signature: Signature
}

/** The parted commands that create, resize or remove a partition. The partition's name and flags are set in a later step. */
export interface Layout {
  readonly words: readonly string[]
  /** Whether the partition shrinks, in which case parted asks for confirmation. */
  readonly shrinks?: true
}

const lossHint = 'force: true allows it, and data is lost'

export const partitionOf = (args: Args, { partitions }: PartitionTable): Partition | undefined =>
  partitions.find(({ num }) => num === args.number)

/** @throws ModuleFailure if data would be lost without `force` */
export function planLayout(args: Args, state: DiskState): Change<Layout> | undefined {
  const { device, number, label } = args
  const { table } = state.inBytes.disk
  const partition = partitionOf(args, state.inBytes)
  if (args.state === 'info') return undefined
  if (args.state === 'absent') {
    // parted shows a file system on the whole device as a partition.
    if (!partition || (table === 'loop' && label !== 'loop')) return undefined
    return {
      summary: [destruction(`partition ${number} of ${device}`)],
      data: { words: ['rm', `${number}`] },
    }
  }
  if (table === label && partition)
    return args.resize ? planResize(args, state.inBytes, partition) : undefined
  // An old partition table may survive on a device that is now used whole as a volume.
  const existingContent = table === label ? state.signature.type : contentOf(state)
  if (existingContent !== undefined && !args.force) {
    const keep = state.signature.type === undefined ? `label: ${table} keeps the table; ` : ''
    throw new ModuleFailure(
      `${device} holds ${existingContent}, which partitioning it as ${label} would destroy`,
      {},
      keep + lossHint,
    )
  }
  return planCreation(args, table === label ? state.inBytes.partitions : undefined, existingContent)
}

function contentOf({ signature, inBytes: { disk, partitions } }: DiskState): string | undefined {
  if (signature.type !== undefined) return signature.type
  if (partitions.length > 0) return `a ${disk.table} table with partitions`
  return disk.table === 'unknown' && signature.table
    ? `a ${signature.table} table that parted cannot read`
    : undefined
}

/** Plans a new partition. @param existing the current partitions, or undefined if the table must be created too */
export function planCreation(
  args: Args,
  existing: readonly Partition[] | undefined,
  overwritten?: string,
): Change<Layout> {
  const { device, number = 1, label, part_type: type, fs_type: fs, part_start: start, part_end: end } = args
  const resource = (num: number): Resource => `partition:${num} of ${device}`
  const separator = device.startsWith('/dev/disk/') ? '-part' : /\d$/.test(device) ? 'p' : ''
  return {
    summary: [
      ...(existing
        ? []
        : [{ ...creation(`a ${label} table on ${device}`), ...overwriting(device, overwritten) }]),
      creation(`partition ${number} of ${device} from ${start} to ${end}`),
    ],
    requires: numbersBefore(args)
      .filter((num) => !existing?.some((one) => one.num === num))
      .map(resource),
    provides: [resource(number), `device:${device}${separator}${number}`],
    data: {
      words: [...(existing ? [] : ['mklabel', label]), 'mkpart', type, ...(fs ? [fs] : []), start, end],
    },
  }
}

/** Returns the partition numbers that must already exist, because parted assigns the first free number. */
function numbersBefore({ number = 1, label, part_type: type }: Args): number[] {
  if (label !== 'gpt' && label !== 'msdos') return []
  const first = label === 'msdos' && type === 'logical' ? 5 : 1
  const last = label === 'msdos' && type !== 'logical' ? 4 : 128
  if (number < first || number > last)
    throw new ModuleFailure(`a ${type} partition of a ${label} table has a number from ${first} to ${last}`)
  return Array.from({ length: number - first }, (_, at) => first + at)
}

function planResize(args: Args, { disk }: PartitionTable, partition: Partition): Change<Layout> | undefined {
  const { device, number, part_end: end } = args
  const { count, unit } = splitPosition(end, args.unit)!
  const size = disk.size as number
  const scale = unit === '%' ? size / 100 : unit === 's' ? disk.logical_block : bytesOf(unit)
  const growth = (count < 0 ? size : 0) + count * scale - (partition.end as number)
  // parted treats non-exact units as approximate: it aligns the end and leaves room for the backup GPT.
  const isExact = /^(s|B|.iB)$/.test(unit)
  const slack = isExact ? disk.logical_block : 2 * 1024 ** 2
  if (growth <= slack && -growth <= Math.max(slack, isExact ? 0 : scale / 2)) return undefined
  if (growth < 0 && !args.force)
    throw new ModuleFailure(`part_end: ${end} would shrink partition ${number} of ${device}`, {}, lossHint)
  return {
    summary: [
      {
        action: 'change',
        verb: growth < 0 ? 'shrink' : 'grow',
        subject: `partition ${number} of ${device} to ${end}`,
        ...(growth < 0 && { loss: `the data at the end of partition ${number} of ${device} is lost` }),
      },
    ],
    data: { words: ['resizepart', `${number}`, end], ...(growth < 0 && { shrinks: true }) },
  }
}

function bytesOf(unit: string): number {
  if (unit === 'compact') return 1e6
  return (unit.includes('i') ? 1024 : 1000) ** 'BKMGT'.indexOf(unit[0]!)
}

/** Returns the commands that set a partition's name and flags. */
export function attributeCommands(args: Args, partition: Partition | undefined): string[][] {
  if (args.state !== 'present') return []
  const number = `${args.number}`
  const currentFlags = partition?.flags ?? []
  const wanted = new Set(args.flags)
  // In a GPT, `esp` and `boot` are the same flag.
  if (wanted.has('esp')) wanted.add('boot')
  if (wanted.has('boot') && args.label === 'gpt') wanted.add('esp')
  const flagsToClear = wanted.size === 0 ? [] : currentFlags.filter((flag) => !wanted.has(flag))
  return [
    ...(args.name === undefined || args.name === partition?.name ? [] : [['name', number, `"${args.name}"`]]),
    // Clear flags before setting any, because flags that encode the partition type reset each other.
    ...flagsToClear.map((flag) => ['set', number, flag, 'off']),
    ...[...wanted].filter((flag) => !currentFlags.includes(flag)).map((flag) => ['set', number, flag, 'on']),
  ]
}
