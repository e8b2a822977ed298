import { z } from 'zod'
import { creation, destruction, type Phrase, phraseTexts } from '../../changes.js'
import { type Change, defineModule, ModuleFailure, type ProbeHost, type Resource } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, text } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { isCommand, joinWords, splitShellWords } from '../kit/shell-words.js'
import {
  checkDevice,
  checkUnchanged,
  deviceFunctions,
  devicePath,
  isDeviceMissing,
  overwriting,
  readMissing,
  readSignature,
  type Signature,
} from './device.js'
import { type FilesystemName, type FilesystemType, filesystemTypes, type Growth } from './filesystem-types.js'

const args = z
  .strictObject({
    dev: devicePath.describe('Block device or image file.'),
    fstype: z
      .enum(Object.keys(filesystemTypes) as [FilesystemName])
      .optional()
      .describe('Type of the file system. `lvm` is a physical volume.'),
    state: z
      .enum(['present', 'absent'])
      .default('present')
      .describe('`absent` erases the signature of any file system on the device.'),
    opts: text
      .refine((v) => v.trim() === '' || isCommand(v), 'must be words')
      .default('')
      .describe('Options of the program that creates it.'),
    force: bool
      .default(false)
      .describe(
        'Overwrite what the device holds. Without `resizefs` or `uuid`, this formats the device in every run.',
      ),
    resizefs: bool
      .default(false)
      .describe('Grow ext2, ext3, ext4, lvm, or a mounted xfs or btrfs, to the size of the device.'),
    uuid: text
      .refine((v) => /^[A-Za-z0-9][A-Za-z0-9-]*$/.test(v), 'is not a UUID')
      .optional()
      .describe('UUID of the file system. Only ext2, ext3, ext4 and xfs can change it later.'),
  })
  .superRefine(({ state, fstype, resizefs, uuid }, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (state === 'absent') return
    if (fstype === undefined) return issue('is required', 'fstype')
    const type: FilesystemType = filesystemTypes[fstype]
    if (resizefs && uuid !== undefined) issue('cannot be used together with resizefs', 'uuid')
    if (resizefs && !type.growth) issue(`is not supported for ${fstype}`, 'resizefs')
    if (uuid !== undefined && !type.createUuid) issue(`is not supported for ${fstype}`, 'uuid')
  })

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-filesystem',
  'probe',
  ['device', 'program'],
  `${deviceFunctions}${checkDevice}check_device blkid
signature
if command -v "$program" >/dev/null 2>&1; then echo '=== installed'; fi`,
)

const measureScript = shellScript(
  'measure-filesystem',
  'probe',
  ['device', 'words'],
  `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
if [ -b "$device" ]; then blockdev --getsize64 "$device"; else stat -L -c %s "$device"; fi || exit 1
eval "set -- $words"
"$@" "$device"`,
)

const applyScript = shellScript(
  'apply-filesystem',
  'apply',
  ['device', 'expected', 'mounted', 'words'],
  `${deviceFunctions}${checkUnchanged}target=$device
if [ "$mounted" = yes ]; then
  target=$(findmnt --noheadings --first-only --output TARGET --source "$device") ||
    fail "$device must be mounted to grow"
fi
eval "set -- $words"
"$@" "$target" </dev/null`,
)

interface Size {
  /** Whether the device has space that the file system does not use. */
  readonly canGrow: boolean
  readonly limit: number
  readonly command: readonly string[]
}

interface State {
  readonly missing?: Resource
  readonly signature: Signature
  /** Whether the program that creates this file system type is installed. */
  readonly canCreate: boolean
  readonly size?: Size
}

/** A command to run on the device. */
interface Step {
  readonly words: readonly string[]
  /** The device signature at the time of the probe. */
  readonly expected: string
  /** The previous size, if the command grows the file system. */
  readonly size?: Size
}

const typeOf = ({ fstype }: Args): FilesystemType => filesystemTypes[fstype!]
const hasWantedType = (args: Args, { type }: Signature): boolean =>
  type === (typeOf(args).signature ?? args.fstype)

/** Manages file systems on devices. */
export const filesystem = defineModule({
  name: 'filesystem',
  doc: {
    summary: 'Create, grow or erase file systems',
    description:
      'A device on which `blkid` finds another file system, a volume or a partition table is formatted only with `force`. A file ' +
      'system is never shrunk. The host needs util-linux and the programs of the type.',
    examples: [
      '- name: Format the data disk\n  filesystem: { dev: /dev/sdb1, fstype: ext4, resizefs: true }',
    ],
  },
  args,
  aliases: { device: 'dev', type: 'fstype' },
  async probe(host, args: Args): Promise<State> {
    const program = args.state === 'absent' ? 'wipefs' : typeOf(args).create[0]!
    const printed = outputText((await host.query(probeScript({ device: args.dev, program }))).stdout)
    const [found = '', installed] = printed.split(/^=== installed$/m)
    const state = { signature: readSignature(found), canCreate: installed !== undefined }
    const missing = readMissing(printed, args.dev)
    if (missing) return { ...state, missing }
    const grows = args.state === 'present' && args.resizefs && hasWantedType(args, state.signature)
    return grows ? { ...state, size: await measure(host, args.dev, typeOf(args).growth!) } : state
  },
  diff(args, state): Change<Step> | undefined {
    const { dev, uuid } = args
    const { missing, signature, size } = state
    const step = (summary: Phrase, words: readonly string[]) => ({
      summary: [summary],
      data: { words, expected: signature.text, ...(size && { size }) },
    })
    if (args.state === 'absent') {
      if (isDeviceMissing(missing) || !(missing ?? signature.type)) return undefined
      const erase = step(destruction(`${signature.type ?? 'the file system'} on ${dev}`, 'erase'), [
        'wipefs',
        '--all',
      ])
      return { ...erase, requires: missing ? [missing] : state.canCreate ? [] : ['command:wipefs'] }
    }
    if (size) return size.canGrow ? step(`grow ${args.fstype} on ${dev}`, size.command) : undefined
    if (hasWantedType(args, signature) && uuid !== undefined) {
      if (uuid.toLowerCase() === signature.uuid?.toLowerCase()) return undefined
      const words = typeOf(args).changeUuid?.(uuid)
      if (!words)
        throw new ModuleFailure(`${dev} has the UUID ${signature.uuid}, which ${args.fstype} cannot change`)
      return step(`set the UUID of ${dev} to ${uuid}`, words)
    }
    if (hasWantedType(args, signature) && !args.force) return undefined
    const existingContent = signature.type ?? (signature.table && `a ${signature.table} partition table`)
    if (existingContent && !args.force)
      throw new ModuleFailure(
        `'${dev}' is already used as ${existingContent}`,
        {},
        'force: true overwrites it, and its data is lost',
      )
    const { create, createUuid } = typeOf(args)
    const words = [...create, ...(uuid === undefined ? [] : createUuid!(uuid)), ...splitShellWords(args.opts)]
    return {
      ...step(
        {
          ...creation(`${args.fstype} on ${dev}${existingContent ? `, overwriting ${existingContent}` : ''}`),
          ...overwriting(dev, existingContent),
        },
        words,
      ),
      requires: missing ? [missing] : state.canCreate ? [] : [`command:${create[0]}`],
      // A later task may mount the file system by label or UUID.
      provides: ['*'],
    }
  },
  async apply(host, args, { data: { words, expected, size }, summary }) {
    const growth = size && typeOf(args).growth
    const values = {
      device: args.dev,
      expected,
      mounted: yesNo(growth?.mounted ?? false),
      words: joinWords(words),
    }
    const { stdout } = await mustRun(
      host,
      applyScript(values, { timeoutMs: 60 * 60_000 }),
      phraseTexts(summary)[0]!,
    )
    // xfs_db exits with 0 even when it refuses a file system with a dirty log.
    if (words[0] === 'xfs_db' && !stdout.includes('new UUID'))
      throw new ModuleFailure(`could not ${phraseTexts(summary)[0]}: ${outputText(stdout)}`)
    if (!growth) return { msg: outputText(stdout) }
    // Measure again, because the free space may have been too small to use.
    return { msg: outputText(stdout), changed: (await measure(host, args.dev, growth)).limit !== size.limit }
  },
  result({ dev, fstype }, { missing, size }) {
    if (isDeviceMissing(missing)) return { msg: `the device ${dev} does not exist` }
    return size && !size.canGrow ? { msg: `${fstype} uses the whole device ${dev}` } : {}
  },
})

async function measure(host: ProbeHost, device: string, growth: Growth): Promise<Size> {
  const { stdout } = await host.query(measureScript({ device, words: joinWords(growth.measure) }))
  const [bytes, ...lines] = outputText(stdout).split('\n')
  const printed = lines.join('\n')
  const limit = growth.limit(printed)
  if (Number.isNaN(limit)) throw new ModuleFailure(`${growth.measure[0]} printed no size of ${device}`)
  return { canGrow: Number(bytes) > limit, limit, command: growth.grow(printed) }
}
