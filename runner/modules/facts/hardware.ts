/**
 * Returns the cgroup version that the kubelet would use, and its controllers. A hybrid host is reported as version 1, because
 * cgroup2 is mounted only at /sys/fs/cgroup/unified there.
 */
export function readCgroup(mounts: readonly string[], unified: readonly string[], v1: readonly string[]) {
  const parsed = mounts.map((line) => line.split(' '))
  const hasV2 = parsed.some(([, , type]) => type === 'cgroup2')
  const hasV1 = parsed.some(([, , type]) => type === 'cgroup')
  const version = parsed.some(([, path, type]) => type === 'cgroup2' && path === '/sys/fs/cgroup') ? 2 : 1
  const enabled = v1
    .filter((line) => !line.startsWith('#') && line.trim().endsWith('1'))
    .map((l) => l.split(/\s/)[0]!)
  const controllers = version === 2 ? unified.flatMap((line) => line.trim().split(/\s+/)) : enabled
  return { version: version as 1 | 2, hybrid: hasV1 && hasV2, controllers: [...new Set(controllers)].sort() }
}

/** Parses /proc/meminfo into MiB. `free_mb` is the available memory, including reclaimable caches. */
export function readMemory(lines: readonly string[]) {
  const kib = new Map(
    lines.map((line) => [line.split(':')[0]!, Number(/(\d+)/.exec(line.split(':')[1] ?? '')?.[1] ?? 0)]),
  )
  const mb = (key: string) => Math.floor((kib.get(key) ?? 0) / 1024)
  return {
    total_mb: mb('MemTotal'),
    free_mb: kib.has('MemAvailable') ? mb('MemAvailable') : mb('MemFree'),
    unused_mb: mb('MemFree'),
    cache_mb: mb('Buffers') + mb('Cached'),
    swap_mb: mb('SwapTotal'),
    swap_free_mb: mb('SwapFree'),
  }
}

/** Parses /proc/swaps. Sizes are in MiB. */
export function readSwaps(lines: readonly string[]) {
  return lines.flatMap((line) => {
    const [, path, kind, size, used, priority] = /^(\/\S+)\s+(\S+)\s+(\d+)\s+(\d+)\s+(-?\d+)/.exec(line) ?? []
    if (path === undefined) return []
    const mb = (kib = '0') => Math.floor(Number(kib) / 1024)
    const unescapedPath = path.replace(/\\([0-7]{3})/g, (_all, code) =>
      String.fromCharCode(Number.parseInt(code, 8)),
    )
    return [
      { path: unescapedPath, kind: kind!, size_mb: mb(size), used_mb: mb(used), priority: Number(priority) },
    ]
  })
}

/** Parses /proc/cpuinfo. `cores` and `sockets` are null if it lacks them, as on ARM. */
export function readCpu(count: string | null, lines: readonly string[]) {
  const values = (key: string) =>
    lines.filter((line) => line.startsWith(key)).map((line) => line.slice(line.indexOf(':') + 1).trim())
  const sockets = new Set(values('physical id')).size || null
  const coresPerSocket = Number(values('cpu cores')[0] ?? 0)
  return {
    count: Number(count ?? 0),
    vendor: values('vendor_id')[0] ?? null,
    flags: (values('flags')[0] ?? values('Features')[0] ?? '').split(' ').filter((flag) => flag !== ''),
    model: values('model name')[0] ?? null,
    cores: sockets && coresPerSocket ? sockets * coresPerSocket : null,
    sockets,
  }
}

/** Parses the disk list, which excludes loop, RAM and optical devices. Sizes are in MiB. */
export function readDisks(lines: readonly string[]) {
  return lines.flatMap((line) => {
    const [name = '', sectors = '0', removable, rotational, ...model] = line.trim().split(/\s+/)
    if (Number(sectors) === 0) return []
    return [
      {
        name,
        size_mb: Math.floor(Number(sectors) / 2048),
        removable: removable === '1',
        rotational: rotational === '1',
        model: model.join(' ') || null,
      },
    ]
  })
}

/** Parses the DMI fields that the user can read, such as `product_name` and `sys_vendor`. */
export function readFirmware(lines: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(lines.map((line) => [line.replace(/ .*/, ''), line.replace(/^\S+ /, '').trim()]))
}

/** Parses /proc/partitions and groups the partitions by disk. Sizes are in MiB. */
export function readPartitions(lines: readonly string[], disks: readonly string[]) {
  const rows = lines.flatMap((line) => {
    const [, blocks, name] = /^\s*\d+\s+\d+\s+(\d+)\s+(\S+)$/.exec(line) ?? []
    return name === undefined ? [] : [{ name, size_mb: Math.floor(Number(blocks) / 1024) }]
  })
  const isPartitionOf = (disk: string, name: string) =>
    name.startsWith(disk) && /^p?\d+$/.test(name.slice(disk.length)) && !disks.includes(name)
  return Object.fromEntries(disks.map((disk) => [disk, rows.filter(({ name }) => isPartitionOf(disk, name))]))
}

/** Parses the mounted disk file systems, with sizes in MiB from `df -kP`. */
export function readMounts(lines: readonly string[]) {
  const sizes = new Map<string, { size_mb: number; free_mb: number }>()
  for (const line of lines) {
    const [, size, , free, path] = /^\S.*?\s+(\d+)\s+(\d+)\s+(\d+)\s+\d+%\s+(\/.*)$/.exec(line) ?? []
    if (path)
      sizes.set(path, { size_mb: Math.floor(Number(size) / 1024), free_mb: Math.floor(Number(free) / 1024) })
  }
  const mounts = new Map<
    string,
    { path: string; device: string; fstype: string; options: string; size_mb: number; free_mb: number }
  >()
  for (const line of lines) {
    const [word, device = '', path = '', fstype = '', options = ''] = line.split(' ')
    // A later mount on the same path hides the earlier one.
    if (word === 'mount')
      mounts.set(path, { path, device, fstype, options, ...(sizes.get(path) ?? { size_mb: 0, free_mb: 0 }) })
  }
  return [...mounts.values()]
}

const hypervisors: readonly (readonly [RegExp, string])[] = [
  [/QEMU|KVM/i, 'kvm'],
  [/VMware/i, 'vmware'],
  [/VirtualBox|innotek/i, 'oracle'],
  [/Microsoft.*Virtual/is, 'microsoft'],
  [/Xen/i, 'xen'],
  [/Amazon EC2/i, 'amazon'],
  [/Google/i, 'google'],
]

/**
 * Returns the virtualization type as `systemd-detect-virt` names it, with `none` for bare metal. Without systemd, falls back to
 * container markers and the DMI product name.
 */
export function readVirtualization(
  detected: string | null,
  container: string | null,
  product: readonly string[],
): string {
  if (detected !== null || container !== null) return (detected ?? container)!
  const name = product.join(' ')
  return hypervisors.find(([pattern]) => pattern.test(name))?.[1] ?? 'none'
}
