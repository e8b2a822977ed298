import { ModuleFailure } from '../kit/module.js'

/** A number, or a position in the unit `chs`. */
type Position = number | { readonly cylinder: number; readonly head: number; readonly sector: number }

/** A disk, with the same fields that community.general returns. */
export interface Disk {
  readonly dev: string
  readonly size: Position
  readonly unit: string
  /** The table type: `unknown` if there is no table, `loop` if a file system spans the whole device. */
  readonly table: string
  readonly model: string
  readonly logical_block: number
  readonly physical_block: number
  readonly chs_info?: Readonly<Record<string, number | string>>
}

export interface Partition {
  readonly num: number
  readonly begin: Position
  readonly end: Position
  readonly size: Position | ''
  readonly fstype: string
  readonly name: string
  readonly flags: readonly string[]
  readonly unit: string
}

export interface PartitionTable {
  readonly disk: Disk
  readonly partitions: readonly Partition[]
}

function readPosition(text = ''): Position {
  const [cylinder = NaN, head, sector] = text.split(',').map(Number.parseFloat)
  return head === undefined || sector === undefined ? cylinder : { cylinder, head, sector }
}

const unitOf = (text = ''): string => (text.includes(',') ? 'chs' : text.replace(/^[\d.]+/, '').toLowerCase())

/** Splits a line at unescaped colons. */
const fieldsOf = (line: string): string[] =>
  [...line.replace(/;$/, ':').matchAll(/((?:\\.|[^\\:])*):/g)].map(([, field]) =>
    field!.replace(/\\(.)/g, '$1'),
  )

/** Parses the output of `parted --machine print`. */
export function readPartitionTable(printed: string): PartitionTable {
  const [[kind] = [], head = [], ...rows] = printed.trim().split('\n').map(fieldsOf)
  // Before version 3.5, parted does not escape the colons in a path.
  const at =
    head.findLastIndex((field, index) => /^\d+$/.test(field) && /^\d+$/.test(head[index + 1] ?? '')) - 2
  if (at < 1) throw new ModuleFailure(`parted printed no disk: ${printed.slice(0, 200)}`)
  const [size, , logical, physical, table = '', model = ''] = head.slice(at)
  const unit = unitOf(size)
  const geometry = kind === 'BYT' ? undefined : rows.shift()
  const disk: Disk = {
    dev: head.slice(0, at).join(':'),
    size: readPosition(size),
    unit,
    table,
    model,
    logical_block: Number(logical),
    physical_block: Number(physical),
    ...(geometry && { chs_info: readGeometry(geometry) }),
  }
  return { disk, partitions: rows.map((row) => readPartition(row, unit)) }
}

const readGeometry = ([cylinders, heads, sectors, size = '']: readonly string[]) => ({
  cylinders: Number(cylinders),
  heads: Number(heads),
  sectors: Number(sectors),
  cyl_size: Number.parseFloat(size),
  cyl_size_unit: unitOf(size),
})

function readPartition([num, begin, end, ...rest]: readonly string[], unit: string): Partition {
  const size = unit === 'chs' ? '' : readPosition(rest.shift())
  return {
    num: Number(num),
    begin: readPosition(begin),
    end: readPosition(end),
    size,
    fstype: rest[0] ?? '',
    name: rest.slice(1, -1).join(':'),
    flags: (rest.at(-1) ?? '').split(', ').filter((flag) => flag !== ''),
    unit,
  }
}
