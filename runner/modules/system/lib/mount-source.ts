import type { ProbeHost } from '../../kit/module.js'
import { outputText } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import type { MountPoint } from './fstab.js'

interface WantedMount {
  readonly src?: string | undefined
  readonly fstype?: string | undefined
  readonly opts: string
}

export const isBind = ({ opts }: WantedMount): boolean => /(^|,)r?bind(,|$)/.test(opts)

const isDevice = (src: string): boolean => /^(UUID|LABEL|PARTUUID|PARTLABEL|ID)=|^\/dev\//.test(src)

// Prints `other` if another source is mounted. The devices of one btrfs share their UUID.
const script = shellScript(
  'compare-mount-source',
  'probe',
  ['src', 'path', 'mounted', 'kind'],
  `PATH=$PATH:/usr/sbin:/sbin
same() { [ "$(stat -L -c "$1" -- "$2" 2>/dev/null)" = "$(stat -L -c "$1" -- "$3" 2>/dev/null)" ]; }
case $kind in
  bind) same %d:%i "$src" "$path" && exit 0 ;;
  image) same %d:%i "$src" "$(cat "/sys/block/\${mounted##*/}/loop/backing_file")" && exit 0 ;;
  *)
    [ -b "$mounted" ] || exit 0
    case $src in /*) ;; *)
      tag=$(blkid -c /dev/null -s "\${src%%=*}" -o value "$mounted" 2>/dev/null)
      [ "$tag" != "\${src#*=}" ] || exit 0
      src=$(findfs "$src" 2>/dev/null) || [ -n "$tag" ] || exit 0 ;;
    esac
    same %t:%T "$src" "$mounted" && exit 0
    [ "$kind" = btrfs ] && [ "$(blkid -s UUID -o value "$src")" = "$(blkid -s UUID -o value "$mounted")" ] && exit 0
    ;;
esac
echo other`,
)

export type MountMatch = 'same' | 'other' | 'other device'

/** Compares a mount with the wanted one. The host compares directories, images and devices, which have many names. */
export async function compareMount(
  host: ProbeHost,
  wanted: WantedMount,
  mounted: MountPoint,
): Promise<MountMatch> {
  const { src = '', fstype = 'auto' } = wanted
  const ask = async (kind: string, otherwise: MountMatch): Promise<MountMatch> => {
    const { stdout } = await host.query(script({ src, path: mounted.path, mounted: mounted.src, kind }))
    return outputText(stdout) === '' ? 'same' : otherwise
  }
  // A mount hides a source below it.
  if (isBind(wanted)) return src.startsWith(`${mounted.path}/`) ? 'same' : ask('bind', 'other')
  // FUSE reports arbitrary names.
  if (mounted.fstype.startsWith('fuse')) return 'same'
  if (fstype !== 'auto' && kindOf(mounted.fstype) !== kindOf(fstype)) return 'other'
  if (withoutSlash(mounted.src) === withoutSlash(src)) return 'same'
  if (isDevice(src)) return ask(mounted.fstype, 'other device')
  return mounted.src.startsWith('/dev/loop') ? ask('image', 'other') : 'other'
}

const withoutSlash = (source: string): string => source.replace(/(?<=.)\/+$/, '')

/** Normalizes file system types that the kernel reports with a version, such as `nfs4`. */
const kindOf = (fstype: string): string => ({ nfs4: 'nfs', smb3: 'cifs' })[fstype] ?? fstype
