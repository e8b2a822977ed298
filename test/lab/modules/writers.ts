/** The directory that the modules write to. Some tests mount a small disk on it. */
export const dir = '/srv/faults'

/** A module invocation that writes a file. The file is `f` in `dir` by default. */
export interface Writer {
  readonly module: string
  /** Distinguishes several entries for the same module. */
  readonly title?: string
  /** @param site the URL of a web server that serves `large` and `text` */
  readonly args: (site: string) => object
  /** The fixed directory that the module writes to. The small disk is mounted there too. */
  readonly folder?: string
  readonly file?: string
  /** The line that fills the old file, for modules that refuse to replace arbitrary data. */
  readonly oldLine?: string
  /** True if the new file is so small that the disk must be filled completely. */
  readonly needsFullDisk?: true
}

const f = `${dir}/f`
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyZ'
const aptLists = '/etc/apt/sources.list.d'

/** Every module that writes a file. */
export const writers: readonly Writer[] = [
  { module: 'copy', args: () => ({ src: 'text', dest: f }) },
  { module: 'copy', title: 'of a large file', args: () => ({ src: 'large', dest: f }) },
  {
    module: 'copy',
    title: 'of a file on the host',
    args: () => ({ src: '/root/x.tar', dest: f, remote_src: true }),
  },
  { module: 'copy', title: 'with a backup', args: () => ({ content: 'short', dest: f, backup: true }) },
  { module: 'template', args: () => ({ src: 'text', dest: f }) },
  { module: 'lineinfile', args: () => ({ path: f, line: 'one more' }) },
  { module: 'blockinfile', args: () => ({ path: f, block: 'one more' }) },
  { module: 'replace', args: () => ({ path: f, regexp: 'old', replace: 'young' }) },
  { module: 'ini_file', args: () => ({ path: f, section: 'a', option: 'b', value: 'c' }) },
  { module: 'assemble', args: () => ({ src: '/root/pieces', dest: f }) },
  { module: 'get_url', args: (site) => ({ url: `${site}/large`, dest: f, force: true }) },
  { module: 'uri', args: (site) => ({ url: `${site}/text`, dest: f }) },
  { module: 'synchronize', args: () => ({ src: 'sync/', dest: dir, delete: true }) },
  { module: 'unarchive', args: () => ({ src: '/root/x.tar', dest: dir, remote_src: true }) },
  {
    module: 'unarchive',
    title: 'of an uploaded archive',
    args: () => ({ src: 'x.tar', dest: dir }),
  },
  { module: 'authorized_key', args: () => ({ user: 'root', key, path: f }) },
  { module: 'known_hosts', args: () => ({ name: 'a.example', key: `a.example ${key}`, path: f }) },
  {
    module: 'cron',
    args: () => ({ name: 'a', job: 'true', cron_file: 'f' }),
    folder: '/etc/cron.d',
  },
  {
    module: 'sysctl',
    args: () => ({ name: 'kernel.pid_max', value: 99999, sysctl_file: f, sysctl_set: false }),
  },
  {
    module: 'mount',
    args: () => ({ path: '/mnt/a', src: 'a', fstype: 'tmpfs', state: 'present', fstab: f }),
  },
  { module: 'swap', args: () => ({ state: 'present', path: f, size: '1M' }), oldLine: 'SWAPSPACE2' },
  { module: 'selinux', args: () => ({ state: 'disabled', configfile: f }) },
  {
    module: 'nftables',
    args: () => ({ comment: 'a', rule: 'accept', chain: 'input', dest: `${f}.nft` }),
    file: 'f.nft',
    needsFullDisk: true,
  },
  {
    module: 'apt_repository',
    args: () => ({ repo: 'deb http://a.example/ b main', filename: 'f', update_cache: false }),
    folder: aptLists,
    file: 'f.list',
  },
  {
    module: 'deb822_repository',
    args: () => ({ name: 'f', uris: 'http://a.example/', suites: 'b', components: 'main' }),
    folder: aptLists,
    file: 'f.sources',
    needsFullDisk: true,
  },
  {
    module: 'yum_repository',
    args: () => ({ name: 'a', file: 'f', description: 'a', baseurl: 'http://a.example/', reposdir: dir }),
    file: 'f.repo',
  },
  {
    module: 'modprobe',
    args: () => ({ name: 'overlay', persistent: 'present' }),
    folder: '/etc/modules-load.d',
    file: 'overlay.conf',
    needsFullDisk: true,
  },
]

/** The modules that write directly to /etc. `before` is a command that prints their current state. */
export const inEtc = [
  {
    module: 'hostname',
    path: '/etc/hostname',
    args: { name: 'lab-renamed' },
    before: 'uname -n; cat /etc/hostname',
  },
  {
    module: 'timezone',
    path: '/etc/timezone',
    args: { name: 'Asia/Tokyo' },
    before: 'readlink -f /etc/localtime; cat /etc/timezone',
  },
] as const
