import { findPath } from '../files/lib/fragments.js'
import type { Resource } from '../kit/module.js'
import { path } from '../kit/schema.js'

export const devicePath = path.refine((v) => /^\/[^\n\r]*$/.test(v), 'must be an absolute path')

/**
 * Shell functions for scripts that set `$device`. `signature` prints the blkid result as `TYPE=`, `PTTYPE=` and `UUID=` lines.
 * An unreadable device is an error and is never reported as empty.
 */
export const deviceFunctions = `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
fail() { printf '%s\\n' "$1" >&2; exit 1; }
signature() {
  # BusyBox blkid ignores options and does not detect partition tables.
  case $(blkid -V 2>&1) in *util-linux*) ;; *) fail 'the blkid of util-linux is not installed on this host' ;; esac
  # Test read access first, because blkid returns the same exit code for an empty device and an unreadable one.
  cmd_output=$(dd if="$device" of=/dev/null bs=512 count=1 2>&1) || fail "$cmd_output"
  blkid -p -o export -s TYPE -s PTTYPE -s UUID "$device"
  case $? in
    0 | 2) ;;
    8) echo 'TYPE=ambiguous' ;;
    *) fail "blkid cannot read $device" ;;
  esac
}
`

/** Defines `check_device PROGRAM…` for probes. If the device or a program is missing, it prints which and exits. */
export const checkDevice = `${findPath}check_device() {
  if ! fs_find "$device" || [ ! -e "$device" ]; then echo 'missing device'; exit 0; fi
  [ -b "$device" ] || [ -f "$device" ] || fail "$device is neither a block device nor a file"
  [ -r "$device" ] || fail "permission denied: $device"
  for needed; do
    command -v "$needed" >/dev/null 2>&1 || { echo "missing $needed"; exit 0; }
  done
}
`

/** A guard for destructive scripts: exits unless the device's signature still equals `$expected`. */
export const checkUnchanged = `now=$(signature) || exit 1
[ "$now" = "$expected" ] || fail "$device has changed since it was read"
`

/** The signatures that blkid found on a device. */
export interface Signature {
  /** The raw blkid output. */
  readonly text: string
  readonly type: string | undefined
  readonly table: string | undefined
  readonly uuid: string | undefined
}

export function readSignature(printed: string): Signature {
  const text = printed.replace(/\n+$/, '')
  const field = (key: string) => new RegExp(`^${key}=(.+)`, 'm').exec(text)?.[1]
  return { text, type: field('TYPE'), table: field('PTTYPE'), uuid: field('UUID') }
}

/** Returns the resource that `check_device` reported as missing, if any. */
export function readMissing(printed: string, device: string): Resource | undefined {
  const [, what] = /^missing (\S+)$/.exec(printed) ?? []
  if (what === 'device') return `${device.startsWith('/dev/') ? 'device' : 'file'}:${device}`
  return what && `command:${what}`
}

export const isDeviceMissing = (missing: Resource | undefined): boolean =>
  missing !== undefined && !missing.startsWith('command:')

/** A change that overwrites the content of a device counts as its deletion. */
export const overwriting = (device: string, content: string | undefined) =>
  content ? ({ action: 'delete', verb: 'create', loss: `the data on ${device} is lost` } as const) : {}
