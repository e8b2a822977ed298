import { interfaceFacts, type NetworkFacts, networkFacts } from './facts-network.js'
import { formatTime } from './library/dates/format.js'

/** The tsplay facts that have an Ansible equivalent. They come from the host, so any group may be missing or malformed. */
interface Facts extends NetworkFacts {
  readonly os?: {
    readonly id?: string
    readonly family?: string
    readonly version?: string
    readonly major?: number | string
    readonly codename?: string | null
    readonly release?: string | null
    readonly name?: string
  }
  readonly kernel?: string
  readonly kernel_version?: string | null
  readonly load?: readonly number[]
  readonly firmware?: Readonly<Record<string, string>>
  readonly ssh_host_keys?: readonly { readonly kind: string; readonly type: string; readonly key: string }[]
  readonly disks?: readonly Disk[]
  readonly machine?: string
  readonly machine_id?: string
  readonly hostname?: string
  readonly fqdn?: string
  readonly init?: string
  readonly package_manager?: string
  readonly cmdline?: string
  readonly uptime_s?: number
  readonly selinux?: string | null
  readonly apparmor?: boolean | string | null
  readonly python?: string | null
  readonly virtualization?: string
  readonly user?: {
    readonly name?: string
    readonly uid?: number
    readonly gid?: number
    readonly home?: string
    readonly path?: string
    readonly comment?: string
    readonly shell?: string
    readonly environment?: Readonly<Record<string, string>>
  }
  readonly cpu?: {
    readonly vendor?: string | null
    readonly count?: number
    readonly cores?: number | null
    readonly sockets?: number | null
    readonly model?: string | null
    readonly flags?: readonly string[]
  }
  readonly systemd?: object | null
  readonly memory?: Readonly<
    Record<'total_mb' | 'free_mb' | 'unused_mb' | 'cache_mb' | 'swap_mb' | 'swap_free_mb', number>
  >
  readonly mounts?: readonly {
    readonly path: string
    readonly device: string
    readonly fstype: string
    readonly options?: string
    readonly size_mb: number
    readonly free_mb: number
  }[]
  readonly time?: { readonly epoch: number; readonly zone: string; readonly utc_offset: string }
  readonly local?: object
  readonly packages?: object
  readonly services?: object
}

interface Disk {
  readonly name: string
  readonly size_mb: number
  readonly removable: boolean
  readonly rotational: boolean
  readonly model: string | null
  readonly partitions?: readonly { readonly name: string; readonly size_mb: number }[]
}

const distributions: Readonly<Record<string, string>> = {
  ...{ debian: 'Debian', ubuntu: 'Ubuntu', raspbian: 'Debian', linuxmint: 'Linux Mint', kali: 'Kali' },
  ...{
    rhel: 'RedHat',
    centos: 'CentOS',
    rocky: 'Rocky',
    almalinux: 'AlmaLinux',
    fedora: 'Fedora',
    ol: 'OracleLinux',
  },
  ...{ sles: 'SLES', 'opensuse-leap': 'openSUSE Leap', 'opensuse-tumbleweed': 'openSUSE Tumbleweed' },
  ...{ alpine: 'Alpine', arch: 'Archlinux', manjaro: 'Manjaro', amzn: 'Amazon' },
}
const families: Readonly<Record<string, string>> = {
  ...{ debian: 'Debian', redhat: 'RedHat', suse: 'Suse', alpine: 'Alpine', arch: 'Archlinux' },
}
const displayName = (names: Readonly<Record<string, string>>, id: string | undefined) =>
  id === undefined ? undefined : Object.hasOwn(names, id) ? names[id] : id

/** Ansible reads Debian's version from /etc/debian_version, which includes the point release. */
const versionOf = ({ os }: Facts): string | undefined =>
  os?.id === 'debian' && /^\d+\.\d+/.test(os.release ?? '') ? os.release! : os?.version

/** The SMBIOS chassis types, indexed by number. */
const formFactors = [
  ...['Unknown', 'Other', 'Unknown', 'Desktop', 'Low Profile Desktop', 'Pizza Box', 'Mini Tower', 'Tower'],
  ...['Portable', 'Laptop', 'Notebook', 'Hand Held', 'Docking Station', 'All In One', 'Sub Notebook'],
  ...['Space-saving', 'Lunch Box', 'Main Server Chassis', 'Expansion Chassis', 'Sub Chassis'],
  ...['Bus Expansion Chassis', 'Peripheral Chassis', 'RAID Chassis', 'Rack Mount Chassis', 'Sealed-case PC'],
  ...['Multi-system', 'CompactPCI', 'AdvancedTCA', 'Blade', 'Blade Enclosure', 'Tablet', 'Convertible'],
  ...['Detachable', 'IoT Gateway', 'Embedded PC', 'Mini PC', 'Stick PC'],
]

/** The firmware facts under their Ansible names. Missing values are `NA`. */
const firmwareFacts = Object.fromEntries(
  [
    ...['bios_date', 'bios_vendor', 'bios_version', 'product_name', 'product_serial', 'product_uuid'],
    ...['product_version', 'board_asset_tag', 'board_name', 'board_serial', 'board_vendor', 'board_version'],
    ...['chassis_asset_tag', 'chassis_serial', 'chassis_vendor', 'chassis_version', 'system_vendor'],
  ].map((name) => [
    name,
    ({ firmware }: Facts) => firmware && (firmware[name === 'system_vendor' ? 'sys_vendor' : name] ?? 'NA'),
  ]),
)

/** Formats a size as Ansible does: `20.00 GB`. */
const sizeText = (mb: number): string => {
  const units = ['MB', 'GB', 'TB']
  const step = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(mb, 1)) / 10))
  return `${(mb / 1024 ** step).toFixed(2)} ${units[step]}`
}

const deviceOf = ({ model, removable, rotational, size_mb, partitions = [] }: Disk) => ({
  ...{ model, removable: removable ? '1' : '0', rotational: rotational ? '1' : '0' },
  ...{ sectors: size_mb * 2048, sectorsize: '512', size: sizeText(size_mb) },
  partitions: Object.fromEntries(
    partitions.map(({ name, size_mb: size }) => [
      name,
      { sectors: size * 2048, sectorsize: 512, size: sizeText(size) },
    ]),
  ),
})

const hostKey = (kind: string, part: 'key' | 'type') => (facts: Facts) =>
  facts.ssh_host_keys?.find((key) => key.kind === kind)?.[part]

const containers = new Set(['systemd-nspawn', 'lxc-libvirt', 'container-other', 'proot', 'pouch'])

/** Maps each Ansible fact name to a function that derives its value from tsplay's facts. */
const facts: Readonly<Record<string, (facts: Facts) => unknown>> = {
  ...networkFacts,
  ...firmwareFacts,
  ...Object.fromEntries(
    ['dsa', 'ecdsa', 'ed25519', 'rsa'].flatMap((kind) => [
      [`ssh_host_key_${kind}_public`, hostKey(kind, 'key')],
      [`ssh_host_key_${kind}_public_keytype`, hostKey(kind, 'type')],
    ]),
  ),
  apparmor: ({ apparmor }) => ({ status: apparmor ? 'enabled' : 'disabled' }),
  architecture: ({ machine }) => machine,
  cmdline: ({ cmdline }) =>
    cmdline === undefined
      ? undefined
      : Object.fromEntries(
          cmdline.split(/\s+/).flatMap((word) => {
            const [key = '', ...value] = word.split('=')
            return key === '' ? [] : [[key, value.length > 0 ? value.join('=') : true]]
          }),
        ),
  date_time: ({ time }) => time && dateTime(time),
  devices: ({ disks }) => disks && Object.fromEntries(disks.map((disk) => [disk.name, deviceOf(disk)])),
  distribution: ({ os }) => displayName(distributions, os?.id),
  distribution_major_version: ({ os }) => (os?.major === undefined ? undefined : String(os.major)),
  distribution_file_parsed: ({ os }) => os && true,
  distribution_file_path: ({ os }) => os && '/etc/os-release',
  distribution_file_variety: ({ os }) => displayName(distributions, os?.id),
  distribution_minor_version: (facts) => versionOf(facts)?.split('.')[1],
  distribution_release: ({ os }) => os?.codename ?? 'NA',
  distribution_version: versionOf,
  domain: ({ fqdn }) => fqdn?.split('.').slice(1).join('.'),
  effective_user_id: ({ user }) => user?.uid,
  effective_group_id: ({ user }) => user?.gid,
  env: ({ user }) =>
    user && {
      ...{ HOME: user.home, PATH: user.path, USER: user.name, LOGNAME: user.name },
      ...user.environment,
    },
  flags: ({ cpu }) => cpu?.flags,
  form_factor: ({ firmware }) => firmware && (formFactors[Number(firmware.chassis_type ?? -1)] ?? 'NA'),
  fips: () => false,
  fqdn: ({ fqdn }) => fqdn,
  hostname: ({ hostname }) => hostname?.split('.')[0],
  is_chroot: () => false,
  kernel: ({ kernel }) => kernel,
  kernel_version: ({ kernel_version }) => kernel_version,
  loadavg: ({ load }) => load && { '1m': load[0], '5m': load[1], '15m': load[2] },
  local: ({ local }) => local,
  lsb: ({ os }) =>
    os && {
      codename: os.codename,
      description: os.name,
      id: displayName(distributions, os.id),
      major_release: String(os.major),
      release: os.version,
    },
  machine: ({ machine }) => machine,
  machine_id: ({ machine_id }) => machine_id,
  memfree_mb: ({ memory }) => memory?.unused_mb ?? memory?.free_mb,
  memory_mb: ({ memory }) =>
    memory && {
      real: memoryOf(memory.total_mb, memory.unused_mb ?? memory.free_mb),
      nocache: withoutTotal(memoryOf(memory.total_mb, (memory.unused_mb ?? 0) + (memory.cache_mb ?? 0))),
      swap: {
        cached: 0,
        total: memory.swap_mb,
        free: memory.swap_free_mb,
        used: memory.swap_mb - memory.swap_free_mb,
      },
    },
  memtotal_mb: ({ memory }) => memory?.total_mb,
  mounts: ({ mounts }) =>
    // Ansible lists only device and network mounts, not overlay and similar file systems.
    mounts
      ?.filter(({ device }) => device.startsWith('/') || device.includes(':/'))
      .map(({ path, device, fstype, options, size_mb, free_mb }) => ({
        mount: path,
        device,
        fstype,
        options,
        size_total: size_mb * 1024 ** 2,
        size_available: free_mb * 1024 ** 2,
      })),
  nodename: ({ hostname }) => hostname,
  os_family: ({ os }) => displayName(families, os?.family),
  packages: ({ packages }) => packages,
  pkg_mgr: ({ package_manager }) => package_manager,
  // A flat list with the index, vendor and model of each processor.
  processor: ({ cpu }) =>
    cpu &&
    Array.from({ length: cpu.count ?? 1 }, (_, at) =>
      [`${at}`, cpu.vendor, cpu.model].filter((word) => word !== undefined && word !== null),
    ).flat(),
  proc_cmdline: ({ cmdline }) => (cmdline === undefined ? undefined : allOptions(cmdline)),
  processor_cores: ({ cpu }) => cpu && (cpu.cores ?? cpu.count ?? 1) / (cpu.sockets ?? 1),
  processor_count: ({ cpu }) => cpu && (cpu.sockets ?? 1),
  processor_nproc: ({ cpu }) => cpu?.count,
  processor_threads_per_core: ({ cpu }) =>
    cpu && Math.max(1, Math.round((cpu.count ?? 1) / (cpu.cores ?? cpu.count ?? 1))),
  processor_vcpus: ({ cpu }) => cpu?.count,
  python: ({ python }) => {
    const [major = 3, minor = 0, micro = 0] = (python ?? '').split('.').map(Number)
    return {
      ...{ executable: '/usr/bin/python3', type: 'cpython', has_sslcontext: true },
      version: { major, minor, micro, releaselevel: 'final', serial: 0 },
      version_info: [major, minor, micro, 'final', 0],
    }
  },
  python_version: ({ python }) => python ?? undefined,
  real_group_id: ({ user }) => user?.gid,
  real_user_id: ({ user }) => user?.uid,
  selinux: ({ selinux }) =>
    selinux && selinux !== 'disabled' ? { status: 'enabled', mode: selinux } : { status: 'disabled' },
  service_mgr: ({ init }) => init,
  services: ({ services }) => services,
  swapfree_mb: ({ memory }) => memory?.swap_free_mb,
  swaptotal_mb: ({ memory }) => memory?.swap_mb,
  system: () => 'Linux',
  systemd: ({ systemd }) => systemd,
  uptime_seconds: ({ uptime_s }) => uptime_s,
  user_dir: ({ user }) => user?.home,
  user_gecos: ({ user }) => user?.comment,
  user_gid: ({ user }) => user?.gid,
  user_id: ({ user }) => user?.name,
  user_shell: ({ user }) => user?.shell,
  user_uid: ({ user }) => user?.uid,
  userspace_architecture: ({ machine }) => machine,
  userspace_bits: ({ machine }) => (/64|s390x/.test(machine ?? '') ? '64' : '32'),
  virtualization_role: ({ virtualization }) => (virtualization === 'none' ? 'NA' : 'guest'),
  virtualization_tech_guest: ({ virtualization }) => guestTechnologies(virtualization),
  virtualization_tech_host: () => [],
  virtualization_type: ({ virtualization }) =>
    virtualization === 'none' ? 'NA' : containers.has(virtualization ?? '') ? 'container' : virtualization,
}

/** Parses the kernel command line. A repeated option becomes a list of its values. */
function allOptions(cmdline: string): Readonly<Record<string, unknown>> {
  const options = new Map<string, (string | true)[]>()
  for (const word of cmdline.split(/\s+/).filter((each) => each !== '')) {
    const [key = '', ...value] = word.split('=')
    options.set(key, [...(options.get(key) ?? []), value.length > 0 ? value.join('=') : true])
  }
  return Object.fromEntries(
    [...options].map(([key, values]) => [key, values.length > 1 ? values : values[0]]),
  )
}

/** For a container, Ansible lists both `container` and the runtime. */
function guestTechnologies(virtualization: string | undefined): readonly string[] {
  if (virtualization === undefined || virtualization === 'none') return []
  return containers.has(virtualization) ? ['container', virtualization] : [virtualization]
}

const memoryOf = (total: number, free: number) => ({ total, free, used: total - free })
const withoutTotal = ({ free, used }: ReturnType<typeof memoryOf>) => ({ free, used })

function dateTime({ epoch, zone, utc_offset }: NonNullable<Facts['time']>): Readonly<Record<string, string>> {
  const [, sign, hours, minutes] = /^([-+])(\d\d)(\d\d)$/.exec(utc_offset) ?? ['', '+', '0', '0']
  const shift = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60
  const local = (format: string) => formatTime(new Date((epoch + shift) * 1000), format, true)
  const utc = (format: string) => formatTime(new Date(epoch * 1000), format, true)
  return {
    ...{ year: local('%Y'), month: local('%m'), day: local('%d'), weekday: local('%A') },
    ...{ hour: local('%H'), minute: local('%M'), second: local('%S') },
    ...{ date: local('%F'), time: local('%T'), epoch: String(epoch), epoch_int: String(epoch) },
    ...{ iso8601: utc('%FT%TZ'), iso8601_micro: utc('%FT%T.000000Z') },
    ...{ iso8601_basic: local('%Y%m%dT%H%M%S000000'), iso8601_basic_short: local('%Y%m%dT%H%M%S') },
    ...{ weekday_number: local('%w'), weeknumber: local('%W') },
    ...{ tz: zone, tz_dst: zone, tz_offset: utc_offset },
  }
}

/** Variables that Ansible defines independently of the host. */
const constants: Readonly<Record<string, unknown>> = {
  ansible_managed: 'Ansible managed',
  ansible_version: { full: '2.19.0', major: 2, minor: 19, revision: 0, string: '2.19.0' },
}

/** Returns the value of a constant that Ansible defines, or undefined for any other name. */
export const ansibleConstant = (name: string): unknown =>
  Object.hasOwn(constants, name) ? constants[name] : undefined

/** Returns the fact name in a variable such as `ansible_hostname`. Interface names vary by host, so a pattern is used. */
export function factNameOf(variable: string): string | undefined {
  const name = variable.startsWith('ansible_') ? variable.slice('ansible_'.length) : ''
  return Object.hasOwn(facts, name) ||
    /^(?:eth|en[opsx]|wl|bond|br|vlan|tun|tap|docker|cni|flannel)[\w.-]*\d\w*$/.test(name)
    ? name
    : undefined
}

/** Like `factNameOf`, but treats any `ansible_*` name that is not a known setting as a possible interface (`ansible_wg0`). */
export const possibleFactOf = (variable: string): string | undefined =>
  factNameOf(variable) ??
  /^ansible_(?!(?:facts|host|port|user|ssh|become|connection|password|private|python|shell|sudo|limit|loop|failed|parent|play|role|collection)(?:_|$))(.+)/.exec(
    variable,
  )?.[1]

const asFacts = (value: unknown): Facts => (typeof value === 'object' && value !== null ? value : {})

/** Returns a fact by its Ansible name, or `undefined` if it is unavailable. */
export function ansibleFact(value: unknown, name: string): unknown {
  const known = Object.hasOwn(facts, name)
    ? facts[name]!(asFacts(value))
    : interfaceFacts(asFacts(value))[name]
  return known ?? undefined
}

/** Whether this is a fact from a module such as `package_facts`. Ansible exposes these without the `ansible_` prefix. */
export const isPlainFact = (name: string): boolean => /^(?:packages|services|getent_\w+)$/.test(name)

const factsCache = new WeakMap<object, object>()

/** Returns the value of `ansible_facts`: all facts under their Ansible names. The result is cached per facts object. */
export function ansibleFacts(value: unknown): object {
  const source = asFacts(value)
  const known = factsCache.get(source)
  if (known) return known
  const all = Object.fromEntries(
    [
      ...Object.keys(facts).map((name) => [name, ansibleFact(source, name)] as const),
      ...Object.entries(interfaceFacts(source)),
      ...Object.entries(source).filter(([name]) => isPlainFact(name)),
    ].filter(([, each]) => each !== undefined && each !== null),
  )
  factsCache.set(source, all)
  return all
}
