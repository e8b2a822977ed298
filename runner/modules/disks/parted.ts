import { isDeepStrictEqual } from 'node:util'
import { phraseTexts } from '../../changes.js'
import { type Change, defineModule, ModuleFailure, type ProbeHost, type Resource } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { shellScript, yesNo } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { checkDevice, checkUnchanged, deviceFunctions, readMissing, readSignature } from './device.js'
import { type PartedArgs as Args, partedArgs as args } from './parted-args.js'
import {
  attributeCommands,
  type DiskState,
  type Layout,
  partitionOf,
  planCreation,
  planLayout,
} from './parted-plan.js'
import { readPartitionTable } from './partition-table.js'

const probeScript = shellScript(
  'probe-partitions',
  'probe',
  ['device', 'unit'],
  `${deviceFunctions}${checkDevice}check_device parted blkid
show() {
  { cmd_output=$(parted -s -m "$device" -- unit "$1" print 2>&1 >&3); } 3>&1 ||
    case $cmd_output in *'unrecognised disk label'*) ;; *) fail "$cmd_output" ;; esac
  echo '==='
}
show "$unit"
show B
signature`,
)

const applyScript = shellScript(
  'apply-partitions',
  'apply',
  ['device', 'expected', 'align', 'shrinks', 'words'],
  `${deviceFunctions}${checkUnchanged}eval "set -- $words"
set -- "$device" -- "$@"
[ "$align" = undefined ] || set -- -a "$align" "$@"
if [ "$shrinks" = yes ]; then
  # With -s, parted would answer No to its confirmation prompt.
  echo Yes | parted ---pretend-input-tty "$@" >&2
else
  # If the disk has grown, --fix moves the backup GPT to the new end.
  case $(parted --help) in *--fix*) set -- --fix "$@" ;; esac
  parted -s "$@" >&2
fi || exit 1
# Wait for udev, because the next task may use the device node of a new partition.
if [ -b "$device" ] && command -v udevadm >/dev/null 2>&1; then udevadm settle >/dev/null 2>&1; fi
exit 0`,
)

type State = DiskState | { readonly missing: Resource }

interface Plan extends Layout {
  readonly state: State
}

async function read(host: ProbeHost, { device, unit }: Args): Promise<State> {
  const printed = outputText((await host.query(probeScript({ device, unit }))).stdout)
  const missing = readMissing(printed, device)
  if (missing) return { missing }
  const [inRequestedUnit = '', bytes = '', signature = ''] = printed.split(/^===$\n?/m)
  return {
    inRequestedUnit: readPartitionTable(inRequestedUnit),
    inBytes: readPartitionTable(bytes),
    signature: readSignature(signature),
  }
}

function plan(args: Args, state: State): Change<Plan> | undefined {
  if ('missing' in state) {
    const change =
      args.state === 'present' ? planCreation(args, undefined) : { summary: [`read ${args.device}`] }
    return { ...change, requires: [state.missing], data: { words: [], state } }
  }
  const layout = planLayout(args, state)
  const isNew = layout?.data.words.includes('mkpart')
  const attributes = attributeCommands(args, isNew ? undefined : partitionOf(args, state.inBytes))
  if (!layout && attributes.length === 0) return undefined
  return {
    ...layout,
    summary: [...(layout?.summary ?? []), ...attributes.map((words) => `${args.device}: ${words.join(' ')}`)],
    data: { words: [], ...layout?.data, state },
  }
}

/** Manages disk partitions. */
export const parted = defineModule({
  name: 'parted',
  doc: {
    summary: 'Read, create, resize or remove partitions',
    description:
      'The host needs `parted` and util-linux. Without `force`, no partition is shrunk, and no new table is written over partitions ' +
      'or over a file system or volume that `blkid` finds. parted refuses to resize or remove a mounted partition. ' +
      'Returns `disk`, `partitions`, and the commands as `script`.',
    examples: [
      '- name: Give the data disk one partition\n  parted: { device: /dev/sdb, label: gpt, number: 1, state: present }',
    ],
  },
  args,
  probe: read,
  diff: plan,
  async apply(host, args, { data: { state: before, ...layout }, summary }) {
    const script: string[] = []
    const run = async (state: State, { words, shrinks }: Layout): Promise<DiskState> => {
      if ('missing' in state) throw new ModuleFailure(`${state.missing.replace(':', ' ')} does not exist`)
      if (words.length === 0) return state
      const all = args.state === 'absent' ? words : ['unit', args.unit, ...words]
      const { device, align } = args
      const values = { device, align, expected: state.signature.text, shrinks: yesNo(shrinks ?? false) }
      await mustRun(host, applyScript({ ...values, words: joinWords(all) }), phraseTexts(summary).join(', '))
      script.push(...all)
      return run(await read(host, args), { words: [] })
    }
    // Compare attributes after the layout change, because parted sets some flags of a new partition itself.
    const afterLayout = await run(before, layout)
    const after = await run(afterLayout, {
      words: attributeCommands(args, partitionOf(args, afterLayout.inBytes)).flat(),
    })
    return { ...after.inRequestedUnit, script, changed: !isDeepStrictEqual(before, after) }
  },
  result: (args, state) => ({
    ...('missing' in state ? {} : state.inRequestedUnit),
    script: args.state === 'info' ? ['unit', args.unit, 'print'] : [],
  }),
})
