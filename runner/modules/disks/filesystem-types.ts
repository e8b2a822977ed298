/** The commands that create and modify a file system type. The device is appended to each command. */
export interface FilesystemType {
  /** The type name that blkid prints, if it differs. */
  readonly signature?: string
  readonly create: readonly string[]
  /** The options that set the UUID at creation. */
  readonly createUuid?: (uuid: string) => readonly string[]
  /** The command that changes the UUID. */
  readonly changeUuid?: (uuid: string) => readonly string[]
  readonly growth?: Growth
}

export interface Growth {
  /** The command that prints the size. */
  readonly measure: readonly string[]
  /** Returns the largest device size, in bytes, that leaves no room to grow, or NaN if the output contains no size. */
  readonly limit: (printed: string) => number
  readonly grow: (printed: string) => readonly string[]
  /** Whether `grow` expects the mount point instead of the device. */
  readonly mounted?: true
}

const numberAfter = (label: string, printed: string): number =>
  Number(new RegExp(`${label}\\s*(\\d+)`, 'm').exec(printed)?.[1])

const ext = (type: string): FilesystemType => ({
  signature: type,
  create: [`mkfs.${type}`, '-F'],
  createUuid: (uuid) => ['-U', uuid],
  changeUuid: (uuid) => ['tune2fs', '-U', uuid],
  growth: {
    measure: ['tune2fs', '-l'],
    // resize2fs rounds down to whole memory pages.
    limit: (printed) => numberAfter('^Block count:', printed) * numberAfter('^Block size:', printed) + 4095,
    grow: () => ['resize2fs'],
  },
})

export const filesystemTypes = {
  btrfs: {
    create: ['mkfs.btrfs', '-f'],
    createUuid: (uuid) => ['-U', uuid],
    growth: {
      measure: ['btrfs', 'inspect-internal', 'dump-super'],
      limit: (printed) => numberAfter('^dev_item.total_bytes', printed) + 4095,
      grow: (printed) => ['btrfs', 'filesystem', 'resize', `${numberAfter('^dev_item.devid', printed)}:max`],
      mounted: true,
    },
  },
  ext2: ext('ext2'),
  ext3: ext('ext3'),
  ext4: ext('ext4'),
  ext4dev: ext('ext4'),
  f2fs: { create: ['mkfs.f2fs', '-f'] },
  lvm: {
    signature: 'LVM2_member',
    create: ['pvcreate', '-f'],
    createUuid: (uuid) => ['--uuid', uuid, '--norestorefile'],
    growth: {
      measure: ['pvs', '--noheadings', '--nosuffix', '--units=b', '-o', 'pv_size,pe_start,vg_extent_size'],
      limit(printed) {
        const [size = NaN, start = 0, extent = 0] = printed.trim().split(/\s+/).map(Number)
        // In a volume group, the size is rounded down to whole extents.
        return extent > 0 ? start + size + extent - 1 : size
      },
      grow: () => ['pvresize'],
    },
  },
  swap: { create: ['mkswap', '-f'], createUuid: (uuid) => ['-U', uuid] },
  vfat: { create: ['mkfs.vfat'] },
  xfs: {
    create: ['mkfs.xfs', '-f'],
    createUuid: (uuid) => ['-m', `uuid=${uuid}`],
    // Avoid xfs_admin, which passes the path through `eval`.
    changeUuid: (uuid) => ['xfs_db', '-x', '-c', `uuid ${uuid}`],
    growth: {
      measure: ['xfs_info'],
      // An allocation group has at least 64 blocks.
      limit: (printed) =>
        (numberAfter('^data.* blocks=', printed) + 64) * numberAfter('^data.* bsize=', printed) - 1,
      grow: () => ['xfs_growfs'],
      mounted: true,
    },
  },
} as const satisfies Readonly<Record<string, FilesystemType>>

export type FilesystemName = keyof typeof filesystemTypes
