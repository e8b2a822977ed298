import { z } from 'zod'
import { bool, int, name, text, textList } from '../kit/schema.js'
import { devicePath } from './device.js'

const units = [
  's',
  'B',
  'KB',
  'KiB',
  'MB',
  'MiB',
  'GB',
  'GiB',
  'TB',
  'TiB',
  '%',
  'cyl',
  'chs',
  'compact',
] as const

const positionRule = new RegExp(`^(-?\\d*\\.?\\d+)(${units.join('|')})?$`)

// parted joins its arguments and splits them again, so each value must be a single word.
const position = text
  .transform((v) => v.replace(/(?<=\d) +(?=\D)/, ''))
  .refine(
    (v) => positionRule.test(v) || /^\d+,\d+,\d+$/.test(v),
    'must be a position, such as 1GiB, 50% or -1MiB',
  )
const isKeyword = (v: string): boolean => /^[A-Za-z][\w+()-]*$/.test(v)

/** Splits a position into its number and unit. Returns undefined for the units `cyl` and `chs`. */
export function splitPosition(text: string, unit: string): { count: number; unit: string } | undefined {
  const [, count, positionUnit = unit] = positionRule.exec(text) ?? []
  return count === undefined || positionUnit === 'cyl' || positionUnit === 'chs'
    ? undefined
    : { count: Number(count), unit: positionUnit }
}

export const partedArgs = z
  .strictObject({
    device: devicePath.describe('Block device or image file.'),
    state: z
      .enum(['info', 'present', 'absent'])
      .default('info')
      .describe('`info` only reads. `absent` removes the partition, whatever it holds.'),
    number: int
      .refine((v) => v > 0, 'must be 1 or more')
      .optional()
      .describe('Number of the partition.'),
    label: z
      .enum(['aix', 'amiga', 'bsd', 'dvh', 'gpt', 'loop', 'mac', 'msdos', 'pc98', 'sun'])
      .default('msdos')
      .describe('Type of the partition table.'),
    part_type: z
      .enum(['primary', 'extended', 'logical'])
      .default('primary')
      .describe('Type of a new partition.'),
    part_start: position
      .default('0%')
      .describe('Start of a new partition. A negative one counts from the end.'),
    part_end: position
      .default('100%')
      .describe('End of a new partition; with `resize`, also of an existing one.'),
    fs_type: text
      .refine(isKeyword, 'is not a type of file system')
      .optional()
      .describe('File system that a new partition is marked for. It is not created.'),
    name: name
      .refine((v) => !v.includes('"'), 'must not contain a double quote')
      .optional()
      .describe('Name of the partition, in a table that has names, such as `gpt`.'),
    flags: textList
      .refine((list) => list.every(isKeyword), 'must be flags of parted')
      .default([])
      .describe('All flags of the partition, such as `lvm`. Default: they stay.'),
    align: z
      .enum(['cylinder', 'minimal', 'none', 'optimal', 'undefined'])
      .default('optimal')
      .describe('Alignment of a new partition.'),
    unit: z.enum(units).default('KiB').describe('Unit of the result, and of positions without one.'),
    resize: bool.default(false).describe('Move the end of an existing partition to `part_end`.'),
    force: bool
      .default(false)
      .describe(
        'Allow to shrink a partition, and to replace a file system or a table with partitions by a new table.',
      ),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.state !== 'info' && value.number === undefined)
      issue(`is required with state: ${value.state}`, 'number')
    if (value.state !== 'present') return
    if (value.name !== undefined && value.label === 'msdos')
      issue('needs a table with names: label: gpt', 'name')
    if (value.resize && !splitPosition(value.part_end, value.unit))
      issue('with resize, it cannot be in cylinders', 'part_end')
  })

export type PartedArgs = z.output<typeof partedArgs>
