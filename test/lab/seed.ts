import { randomBytes } from 'node:crypto'
import {
  chmodSync,
  chownSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { BOX_ADDRESS, BOX_KEY } from './busybox.js'
import { containerdConfig } from './kubeadm/settings.js'
import { seedKubelet } from './kubelet.js'
import { hostFiles, labFiles } from './paths.js'
import { run } from './run.js'
import type { HostRecord, LabState } from './state.js'

const LOCAL_CAS = '/usr/local/share/ca-certificates'
const CA_BUNDLE = 'etc/ssl/certs/ca-certificates.crt'

/** Writes the host-specific files (name, keys, network) into the host's mounted file system before its first boot. */
export const seedHost = async (
  dir: string,
  host: HostRecord,
  { subnet, kubeadm }: LabState,
): Promise<void> => {
  const { keys } = hostFiles(dir, host.name)
  put(host, 'etc/hostname', `${host.name}\n`)
  put(host, 'etc/hosts', `127.0.0.1 localhost\n::1 localhost\n127.0.1.1 ${host.name}\n`)
  if (!host.vm) put(host, 'etc/resolv.conf', resolvConf())
  authorize(dir, host, 'root', 0)
  if (host.kind === 'busybox') {
    put(host, BOX_ADDRESS, `${host.address}/24 ${subnet}.1\n`)
    copyFileSync(join(keys, 'ssh_host_ed25519_key'), join(host.merged, BOX_KEY))
    return
  }
  authorize(dir, host, 'home/debian', 1000)
  // Without a machine ID, systemd would treat this as a first boot and apply its presets over the units enabled in the image.
  put(host, 'etc/machine-id', `${randomBytes(16).toString('hex')}\n`)
  put(host, 'etc/systemd/network/10-lab.network', network(host, subnet))
  for (const name of readdirSync(keys)) copyKey(join(keys, name), join(host.merged, 'etc/ssh', name))
  trustLocalCas(host)
  if (host.kubelet) seedKubelet(host.merged)
  const containerd = kubeadm && !host.vm && containerdConfig()
  if (containerd) put(host, 'etc/containerd/config.toml', containerd)
  // Skip the translated package descriptions, which account for a quarter of the work of each apt update.
  put(host, 'etc/apt/apt.conf.d/90lab', `Acquire::Languages "none";\n${await aptConnection()}`)
  if (host.vm) return
  for (const name of idleGenerators) mask(host, `system-generators/systemd-${name}-generator`)
  if (host.kubelet) return
  for (const name of idleUnits) mask(host, `system/${name}`)
  // Tests log in thousands of times. With -r, sshd does not execute itself again for each connection.
  put(host, 'etc/default/ssh', 'SSHD_OPTS=-r\n')
  rmSync(join(host.merged, 'etc/update-motd.d/10-uname'), { force: true })
}

const mask = (host: HostRecord, path: string): void => {
  const link = join(host.merged, 'etc/systemd', path)
  mkdirSync(dirname(link), { recursive: true })
  symlinkSync('/dev/null', link)
}

/** Units that only slow down the hundreds of boots of a test run. logind still starts on demand. */
const idleUnits = [
  ...['dev-hugepages.mount', 'sys-kernel-debug.mount', 'sys-kernel-tracing.mount'],
  ...['e2scrub_reap.service', 'modprobe@.service', 'systemd-network-generator.service'],
  'multi-user.target.wants/systemd-logind.service',
]

/**
 * Generators for disks, consoles and boot arguments, which do nothing in a container. They are masked because they take a third
 * of each daemon-reload, and the tests reload thousands of times.
 */
const idleGenerators = [
  ...['bless-boot', 'cryptsetup', 'debug', 'getty', 'gpt-auto', 'hibernate-resume', 'integritysetup'],
  ...['run', 'ssh', 'system-update', 'tpm2', 'veritysetup'],
]

const UPSTREAM_RESOLV_CONF = '/run/systemd/resolve/resolv.conf'

/** Returns the controller's resolv.conf. Hosts cannot reach the stub of systemd-resolved, so they get its upstream servers. */
const resolvConf = (): string => {
  const text = readFileSync('/etc/resolv.conf', 'utf8')
  const usesStub = /^nameserver\s+127\.0\.0\.53\b/m.test(text) && existsSync(UPSTREAM_RESOLV_CONF)
  return usesStub ? readFileSync(UPSTREAM_RESOLV_CONF, 'utf8') : text
}

export const nameServers = (): string[] =>
  [...resolvConf().matchAll(/^nameserver\s+(\S+)/gm)].map(([, server]) => server ?? '')

const network = ({ address, vm }: HostRecord, subnet: string): string => {
  const lines = [
    ...['[Match]', `Name=${vm ? 'eth0' : 'host0'}`],
    ...['[Network]', `Address=${address}/24`, `Gateway=${subnet}.1`, 'LinkLocalAddressing=no'],
    ...(vm ? nameServers() : []).map((server) => `DNS=${server}`),
  ]
  return `${lines.join('\n')}\n`
}

const put = (host: HostRecord, path: string, text: string): void => {
  const file = join(host.merged, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

const authorize = (dir: string, host: HostRecord, home: string, owner: number): void => {
  const folder = join(host.merged, home, '.ssh')
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const file = join(folder, 'authorized_keys')
  writeFileSync(file, readFileSync(`${labFiles(dir).key}.pub`), { mode: 0o600 })
  for (const path of [folder, file]) chownSync(path, owner, owner)
}

const copyKey = (from: string, to: string): void => {
  copyFileSync(from, to)
  chmodSync(to, to.endsWith('.pub') ? 0o644 : 0o600)
}

/** Copies the controller's local CA certificates to the host, which needs them behind a TLS-inspecting proxy. */
const trustLocalCas = (host: HostRecord): void => {
  if (!existsSync(LOCAL_CAS)) return
  const names = readdirSync(LOCAL_CAS).filter((name) => name.endsWith('.crt'))
  if (names.length === 0) return
  const texts = names.map((name) => readFileSync(join(LOCAL_CAS, name), 'utf8').trim())
  for (const [i, name] of names.entries()) put(host, join(LOCAL_CAS, name), `${texts[i]}\n`)
  const bundle = readFileSync(join(host.merged, CA_BUNDLE), 'utf8').trim()
  put(host, CA_BUNDLE, `${[bundle, ...texts].join('\n')}\n`)
}

/** Returns the controller's apt settings that are needed to reach a mirror: proxies and date checks. */
const aptConnection = async (): Promise<string> => {
  const { stdout } = await run('apt-config', ['dump'])
  const wanted = /^Acquire::(?:https?::Proxy|Check-Valid-Until|Check-Date)\b/i
  const lines = stdout.split('\n').filter((line) => wanted.test(line))
  return lines.map((line) => `${line}\n`).join('')
}
