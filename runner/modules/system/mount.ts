import { z } from 'zod'
import { planEdit, probedLines } from '../files/edit/edit.js'
import { joinLines, withLf } from '../files/edit/lines.js'
import { applyFile } from '../files/lib/apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { inTaskOf, isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, path, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { editFstab, lacksOption, type MountPoint, readMounts } from './lib/fstab.js'
import { compareMount, isBind, type MountMatch } from './lib/mount-source.js'

const swapPaths = ['none', 'swap'] as const

const args = z
  .strictObject({
    path: path
      .refine((v) => v.startsWith('/') && v !== '/', 'must be an absolute path, and not /')
      .or(z.enum(swapPaths))
      .describe('Mount point. It is created if it does not exist. `none` for swap.'),
    src: text.optional().describe('Device, `UUID=…` or network path to mount.'),
    fstype: text.refine((v) => /^[A-Za-z0-9_.-]+$/.test(v), 'is not a file system type').optional(),
    opts: text
      .refine((v) => /^\S+$/.test(v), 'must have no spaces')
      .default('defaults')
      .describe('Mount options, separated by commas.'),
    dump: int.default(0),
    passno: int.default(0),
    state: z
      .enum(['mounted', 'present', 'unmounted', 'absent', 'absent_from_fstab', 'remounted', 'ephemeral'])
      .describe(
        '`mounted`: mount it and add it to fstab. `present`: only add it to fstab. `ephemeral`: only mount it. ' +
          '`unmounted`: unmount it, keep fstab. `absent`: unmount it, and remove it from fstab and the empty mount point. ' +
          '`absent_from_fstab`: only remove it from fstab. `remounted`: mount it again with new options.',
      ),
    boot: bool.default(true).describe('Mount at boot. `false` adds the option `noauto`.'),
    fstab: path.default('/etc/fstab'),
    backup: bool.default(false).describe('Keep a copy of the previous fstab.'),
  })
  .superRefine((value, context) => {
    if (!value.path.startsWith('/')) checkSwap(value, context)
    const needsSource = value.state === 'mounted' || value.state === 'present' || value.state === 'ephemeral'
    for (const key of ['src', 'fstype'] as const)
      if (needsSource && value[key] === undefined)
        context.addIssue({ code: 'custom', message: `is required with state: ${value.state}`, path: [key] })
  })

/** Validates a swap entry. Swap has no mount point, so only its fstab line is managed. */
function checkSwap(
  { path, fstype, state }: { path: string; fstype?: string | undefined; state: string },
  context: z.RefinementCtx,
) {
  const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
  if (['absent', 'absent_from_fstab', 'unmounted'].includes(state)) return
  if (fstype !== undefined && fstype !== 'swap')
    issue(`${path} can only be used for swap: set a mount point`, 'path')
  if (state !== 'present')
    issue('swap can only be added to fstab or removed from it; to enable it, use the module swap', 'state')
}

type Args = z.output<typeof args>

// The kernel lists mount points without symlinks. A listed path is not resolved, because a dead network mount would block.
const mountsScript = shellScript(
  'probe-mounts',
  'probe',
  ['path'],
  `case $path in
  /*) grep -qF -- " $path " /proc/mounts || path=$(readlink -f -- "$path" 2>/dev/null) ;;
esac
printf '%s\\000' "$path"
cat /proc/mounts`,
)

const applyScript = shellScript(
  'apply-mount',
  'apply',
  ['path', 'src', 'fstype', 'opts', 'step', 'mask', 'table'],
  `PATH=$PATH:/usr/sbin:/sbin
[ -z "$mask" ] || umask "$mask"
case $step in
  mount)
    mkdir -p -- "$path" || exit 1
    mount -t "$fstype" -o "$opts" -- "$src" "$path" || exit 1
    ;;
  remount) mount \${table:+-T "$table"} -o "remount,$opts" -- "$path" || exit 1 ;;
  unmount) umount -- "$path" || exit 1 ;;
  unmount-remove)
    umount -- "$path" || exit 1
    rmdir -- "$path" 2>&1 || :
    ;;
  remove) [ ! -e "$path" ] || rmdir -- "$path" 2>&1 || : ;;
esac`,
)

// A file system type is also available if the kernel can load it on demand or a mount helper provides it.
const missingScript = shellScript(
  'missing-for-mount',
  'probe',
  ['src', 'fstype', 'bind'],
  `PATH=$PATH:/usr/sbin:/sbin
case $src in
  *=*)
    if command -v findfs >/dev/null 2>&1 && ! findfs "$src" >/dev/null 2>&1; then printf 'device:%s\\n' "$src"; fi
    ;;
  /dev/*) [ -e "$src" ] || printf 'device:%s\\n' "$src" ;;
  /*) [ -z "$bind" ] || [ -e "$src" ] || printf 'file:%s\\n' "$src" ;;
esac
[ -z "$bind" ] || exit 0
case $fstype in '' | auto | none) exit 0 ;; esac
grep -Eq "(^|[[:space:]])$fstype$" /proc/filesystems && exit 0
command -v "mount.$fstype" >/dev/null 2>&1 && exit 0
modprobe -n -q -- "fs-$fstype" 2>/dev/null && exit 0
printf 'filesystem:%s\\n' "$fstype"`,
)

interface State {
  readonly answer: FileProbeResult
  readonly mounted: MountPoint | undefined
  readonly match: MountMatch | undefined
}
interface Changes {
  readonly file?: FileChanges
  readonly step: string
}

/** Manages active mounts and fstab entries. */
export const mount = editsSharedFile({
  name: 'mount',
  doc: {
    summary: 'Mount file systems and manage fstab',
    description:
      'fstab is changed only after the file system was mounted. If the options in fstab change, `mounted` remounts it.',
    examples: [
      '- name: Mount the data directory of k3s\n  mount: { path: /var/lib/rancher, src: UUID=1c2d, fstype: ext4, state: mounted }',
      '- name: Remove a mount\n  mount: { path: /mnt/old, state: absent }',
    ],
  },
  args,
  aliases: { name: 'path' },
  pathKeywords: swapPaths,
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    const [answer, { stdout }] = await Promise.all([
      probeFile(host, { path: args.fstab, follow: true, contentLimit: 1024 * 1024 }),
      host.query(mountsScript({ path: mountPointOf(args) })),
    ])
    const [resolved, mounts = ''] = stdout.toString('utf8').split('\0')
    const mounted = readMounts(mounts).findLast((one) => one.path === resolved)
    const mountsSource = args.state === 'mounted' || args.state === 'ephemeral'
    return {
      answer,
      mounted,
      match: mounted && mountsSource ? await compareMount(host, args, mounted) : undefined,
    }
  },
  diff(args, state): Change<Changes> | undefined {
    const file = planFstab(args, state.answer)
    const step = stepFor(args, state, file !== undefined)
    if (!file && step === '') return undefined
    const word = { mount: 'mount', remount: 'remount' }[step] ?? 'unmount'
    return {
      summary: [
        ...(file?.summary ?? []),
        ...(step === '' || step === 'remove' ? [] : [`${word} ${args.path}`]),
      ],
      differences: file?.differences ?? [],
      provides: [...(file?.provides ?? []), ...(word === 'unmount' ? [] : ['*'])],
      data: { step, ...(file ? { file: file.data } : {}) },
    }
  },
  async findMissing(host, args, { data }) {
    if (data.step !== 'mount') return []
    // Without `src`, this is a remount of a path that is not mounted.
    if (args.src === undefined) throw new ModuleFailure(`nothing is mounted at ${args.path}`)
    const bind = isBind(args) ? 'yes' : ''
    const values = { src: args.src, fstype: args.fstype ?? '', bind }
    const missing = outputText((await host.query(missingScript(values))).stdout)
    return missing === '' ? [] : missing.split('\n')
  },
  async apply(host, args, { data }) {
    const { src = '', fstype = '' } = args
    const isAnsible = isAnsibleTask(args)
    const table = isAnsible && args.state === 'remounted' && args.fstab !== '/etc/fstab' ? args.fstab : ''
    const mask = isAnsible ? '' : '022'
    const values = { path: mountPointOf(args), src, fstype, opts: optsOf(args), step: data.step, mask, table }
    // Mount before writing fstab, because an entry that cannot be mounted would block the next boot.
    const done =
      data.step === '' ? undefined : await mustRun(host, applyScript(values), `${data.step} ${args.path}`)
    const saved = data.file ? await applyFile(host, data.file) : {}
    if (isAnsible && args.state === 'absent' && done?.stdout.length)
      throw new ModuleFailure(outputText(done.stdout))
    return 'backup_file' in saved ? { backup_file: saved.backup_file } : {}
  },
  result: (args, { mounted }) => ({
    name: args.path,
    src: args.src ?? mounted?.src ?? null,
    fstype: args.fstype ?? mounted?.fstype ?? null,
    opts: args.opts,
    fstab: args.fstab,
  }),
})

const mountPointOf = ({ path }: Args) => path.replace(/\/+$/, '')
const optsOf = ({ opts, boot }: Args) =>
  boot || opts.split(',').includes('noauto') ? opts : `${opts},noauto`

function planFstab(args: Args, probed: FileProbeResult): Change<FileChanges> | undefined {
  const { state, src = '', fstype = '', dump, passno } = args
  if (state === 'unmounted' || state === 'remounted' || state === 'ephemeral') return undefined
  const before = probedLines(probed)
  const entry =
    state === 'mounted' || state === 'present'
      ? {
          src,
          path: isAnsibleTask(args) ? args.path : mountPointOf(args),
          fstype,
          opts: optsOf(args),
          dump: `${dump}`,
          passno: `${passno}`,
        }
      : undefined
  // Ansible tells swap entries apart by their source only if the mount point is `none`.
  const source = isAnsibleTask(args) && args.path === 'swap' ? undefined : args.src
  const after = editFstab(before.lines, mountPointOf(args), entry, source, isAnsibleTask(args))
  // Ansible writes LF. It ends the last line only if it sets an entry.
  const ansibleText = entry ? withLf(after) : joinLines(before, after).replaceAll('\r\n', '\n')
  const options = inTaskOf(args, { backup: args.backup })
  return planEdit(options, probed, before, after, isAnsibleTask(args) ? ansibleText : undefined)
}

function stepFor(args: Args, { mounted, match }: State, fstabChanged: boolean): string {
  switch (args.state) {
    case 'mounted':
    case 'ephemeral':
      if (
        match === 'other device' ||
        (match === 'other' && args.state === 'ephemeral' && isAnsibleTask(args))
      )
        throw new ModuleFailure(`${mounted!.src} is mounted at ${args.path}`, {}, 'unmount it first')
      if (!mounted || match === 'other') return 'mount'
      return fstabChanged || (args.state === 'ephemeral' && lacksOption(args.opts, mounted)) ? 'remount' : ''
    case 'remounted':
      return mounted || isAnsibleTask(args) ? 'remount' : 'mount'
    case 'unmounted':
      return mounted ? 'unmount' : ''
    case 'absent':
      // Ansible touches the mount point only if it removes an entry from fstab.
      if (isAnsibleTask(args) && !fstabChanged) return ''
      return mounted ? 'unmount-remove' : isAnsibleTask(args) && args.path.startsWith('/') ? 'remove' : ''
    default:
      return ''
  }
}
