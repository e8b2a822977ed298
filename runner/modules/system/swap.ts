import { z } from 'zod'
import { planEdit, probedLines } from '../files/edit/edit.js'
import { applyFile } from '../files/lib/apply.js'
import { findPath } from '../files/lib/fragments.js'
import { missingParent } from '../files/lib/missing-paths.js'
import type { FileChanges } from '../files/lib/plan.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { keepContext } from '../files/lib/selinux-context.js'
import { reportDiskFull } from '../files/lib/temp-files.js'
import type { Change } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, name, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { joinWords } from '../kit/shell-words.js'
import { addSwapLine, disableSwapLines, readSwapState, type SwapState } from './lib/swap.js'

const args = z
  .strictObject({
    state: z
      .enum(['present', 'absent'])
      .describe('`absent` disables all swap, also after reboots. `present` creates and enables a swap file.'),
    path: path
      .refine((v) => /^\/[^\s"\\]+$/.test(v), 'must be an absolute path without spaces')
      .default('/swapfile')
      .describe('Path of the swap file. Only with `present`.'),
    size: name
      .refine((v) => /^\d{1,7}[MG]$/.test(v), 'must be MiB or GiB: 512M, 2G')
      .optional()
      .describe('Size of the swap file, such as `2G` or `512M`. A file of another size is replaced.'),
    remove_lines: bool
      .default(false)
      .describe('With `absent`: remove swap lines from fstab instead of commenting them out.'),
    mask: bool.default(true).describe('With `absent`: mask systemd units that enable swap, such as zram.'),
    fstab: path.default('/etc/fstab'),
    backup: bool.default(false).describe('Keep a copy of the previous fstab.'),
  })
  .superRefine((value, context) => {
    if (value.state === 'present' && value.size === undefined)
      context.addIssue({ code: 'custom', message: 'is required', path: ['size'] })
  })

type Args = z.output<typeof args>

// Skips units generated from fstab, which disappear with their fstab line, and units without a file, which are device aliases.
const probeScript = shellScript(
  'probe-swap',
  'probe',
  ['path'],
  `${findPath}cat /proc/swaps || exit 1
if fs_find "$path"; then
  size=$(stat -L -c %s -- "$path") || exit 1
  echo "file $size"
fi
command -v systemctl >/dev/null 2>&1 || exit 0
systemctl list-units --all --no-legend --plain --type=swap 2>/dev/null | while read -r unit _; do
  case $(systemctl show -p FragmentPath,SourcePath,LoadState -- "$unit") in
    *LoadState=masked* | *SourcePath=/etc/fstab*) ;;
    *FragmentPath=/*) printf 'unit %s\\n' "$unit" ;;
  esac
done
for unit in zramswap.service zram-config.service dphys-swapfile.service; do
  case $(systemctl is-enabled -- "$unit" 2>/dev/null) in
    enabled | static | generated | alias) echo "unit $unit" ;;
  esac
done
for conf in /usr/lib/systemd/zram-generator.conf /usr/lib/systemd/zram-generator.conf.d/*.conf /etc/systemd/zram-generator.conf; do
  if [ -s "$conf" ] && [ ! -L /etc/systemd/system/systemd-zram-setup@zram0.service ]; then
    echo 'unit systemd-zram-setup@zram0.service'
    break
  fi
done`,
)

const offScript = shellScript(
  'apply-swap-off',
  'apply',
  ['units'],
  `PATH=$PATH:/usr/sbin:/sbin
eval "set -- $units"
if [ "$#" -gt 0 ]; then
  systemctl stop -- "$@" >/dev/null 2>&1 || :
  systemctl mask -- "$@" >&2 || exit 1
fi
swapoff -a || exit 1
if sed 1d /proc/swaps | grep . >&2; then
  echo 'is still swapped to' >&2
  exit 1
fi
command -v systemctl >/dev/null 2>&1 && [ -d /run/systemd/system ] && systemctl daemon-reload
exit 0`,
)

// The file is filled with zeros, because swap must have no holes. On Btrfs, copy-on-write must be off before the first write.
const onScript = shellScript(
  'apply-swap-on',
  'apply',
  ['path', 'mib', 'make'],
  `${keepContext}${reportDiskFull}PATH=$PATH:/usr/sbin:/sbin
umask 077
if [ "$make" = yes ]; then
  # Replace only a swap file or a blank file. The swap signature is at the end of the first page.
  if [ -e "$path" ]; then
    start=device
    if [ -f "$path" ]; then start=$(head -c 65536 "$path" | tr -d '\\000'); fi
    case $start in
      '' | *SWAPSPACE2*) ;;
      *) printf '%s\\n' "$path exists and is not a swap file: remove it, or set another path" >&2; exit 1 ;;
    esac
  fi
  temp=$path.tsplay
  trap 'rm -f -- "$temp"' EXIT
  trap 'exit 143' HUP INT TERM
  rm -f -- "$temp" && : >"$temp" || exit 1
  chattr +C -- "$temp" 2>/dev/null || :
  dd if=/dev/zero of="$temp" bs=1048576 count="$mib" 2>/dev/null || fs_unwritten "$temp" "\${path%/*}/"
  chmod 600 -- "$temp" && mkswap "$temp" >/dev/null || exit 1
  fs_new "$temp" "$path" file
  # Disable the old swap file last, so that it stays in use if creating the new one fails.
  swapoff -- "$path" 2>/dev/null || :
  mv -f -- "$temp" "$path" || exit 1
fi
swapon -- "$path"`,
)

interface Changes {
  readonly file?: FileChanges
  readonly unitsToMask?: readonly string[]
  readonly on?: { readonly make: boolean }
}

const mibOf = (size: string) => Number.parseInt(size, 10) * (size.endsWith('G') ? 1024 : 1)

/** Disables all swap, or manages a swap file. */
export const swap = editsSharedFile({
  name: 'swap',
  doc: {
    summary: 'Disable swap, or manage a swap file',
    description:
      'By default, the kubelet requires that swap is disabled. `absent` also changes fstab and masks systemd units ' +
      'that enable swap.',
    examples: [
      '- name: Disable swap\n  swap: { state: absent }',
      '- name: Create a swap file\n  swap: { state: present, size: 2G }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<{ probed: FileProbeResult; swap: SwapState }> {
    const [probed, { stdout }] = await Promise.all([
      probeFile(host, { path: args.fstab, follow: true, contentLimit: 1024 * 1024 }),
      host.query(probeScript({ path: args.path })),
    ])
    return { probed, swap: readSwapState(stdout.toString('utf8')) }
  },
  diff(args, { probed, swap }): Change<Changes> | undefined {
    const before = probedLines(probed)
    const after =
      args.state === 'absent'
        ? disableSwapLines(before.lines, args.remove_lines)
        : addSwapLine(before.lines, args.path)
    const file = planEdit({ backup: args.backup }, probed, before, after)
    const work = args.state === 'absent' ? planOff(args, swap) : planOn(args, swap)
    if (!file && !work) return undefined
    return {
      summary: [...(file?.summary ?? []), ...(work?.summary ?? [])],
      differences: [
        ...(file?.differences ?? []),
        ...(work
          ? [
              {
                subject: 'swap',
                before: listOf(swap),
                after: args.state === 'absent' ? '' : `${args.path}\n`,
              },
            ]
          : []),
      ],
      data: { ...(file ? { file: file.data } : {}), ...work?.data },
    }
  },
  findMissing: (host, { path }, { data }) =>
    data.on?.make ? missingParent(host, path) : Promise.resolve([]),
  async apply(host, args, { data }) {
    if (data.on) {
      const values = { path: args.path, mib: `${mibOf(args.size!)}`, make: data.on.make ? 'yes' : 'no' }
      await mustRun(host, { ...onScript(values), timeoutMs: 30 * 60_000 }, `swap to ${args.path}`)
    }
    const saved = data.file ? await applyFile(host, data.file) : {}
    if (data.unitsToMask) {
      const units = joinWords(data.unitsToMask)
      await mustRun(host, { ...offScript({ units }), timeoutMs: 30 * 60_000 }, 'turn swap off')
    }
    return 'backup_file' in saved ? { backup_file: saved.backup_file } : {}
  },
  result: (_args, { swap }) => ({ active: swap.active.length > 0, swaps: swap.active }),
})

const listOf = (swap: SwapState) => swap.active.map((one) => `${one.path}\n`).join('')

function planOff(
  { mask }: Args,
  { active, units }: SwapState,
): { summary: string[]; data: Changes } | undefined {
  const masked = mask ? units : []
  if (active.length === 0 && masked.length === 0) return undefined
  const summary = [...active.map((one) => `swap ${one.path} off`), ...masked.map((unit) => `mask ${unit}`)]
  return { summary, data: { unitsToMask: masked } }
}

function planOn(
  args: Args,
  { active, fileBytes }: SwapState,
): { summary: string[]; data: Changes } | undefined {
  const create = fileBytes !== mibOf(args.size!) * 1024 * 1024
  const isActive = active.some((one) => one.path === args.path)
  if (isActive && !create) return undefined
  const summary = [...(create ? [`make ${args.path} (${args.size})`] : []), `swap to ${args.path}`]
  return { summary, data: { on: { make: create } } }
}
