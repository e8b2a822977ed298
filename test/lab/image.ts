import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { LabError } from './errors.js'
import { withLock } from './lock.js'
import { removeTree } from './mounts.js'
import { IMAGE_CACHE } from './paths.js'
import { run, runOrThrow } from './run.js'

/** The inputs of an image. Their hash is the image's name, so a changed recipe builds a new image. */
export interface Recipe {
  suite: string
  packages: string[]
  /** A shell script that runs inside the image after the packages are installed. */
  script: string
}

/** The packages of a minimal cloud image. It has Python, because cloud-init needs it. */
const PACKAGES = [
  'systemd systemd-sysv dbus openssh-server iproute2 sudo procps kmod ca-certificates python3',
  'iputils-ping netbase openssl libstdc++6 libatomic1 less',
].flatMap((line) => line.split(' '))

const OPTIONAL_PACKAGES = ['curl', 'iptables', 'nftables', 'ufw'] as const

/** A package that the image has downloaded but not installed. See `Lab.install`. */
export type OptionalPackage = (typeof OPTIONAL_PACKAGES)[number]

/** The directory on a host with an optional package and its dependencies. */
export const packageDir = (name: string): string => `/opt/tsplay-lab/packages/${name}`

/** The setup common to all hosts. Keys, address and machine ID are written on each host's first boot. */
const SCRIPT = `set -eu
useradd --create-home --uid 1000 --shell /bin/bash debian
echo 'debian ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/debian
chmod 0440 /etc/sudoers.d/debian
printf '%s\\n' 'PasswordAuthentication no' 'KbdInteractiveAuthentication no' \\
  'PermitRootLogin prohibit-password' >/etc/ssh/sshd_config.d/lab.conf
# Start sshd only after logins are enabled for all users, so that an open port 22 means the host is ready.
mkdir -p /etc/systemd/system/ssh.service.d
printf '[Unit]\\nAfter=systemd-user-sessions.service\\n' >/etc/systemd/system/ssh.service.d/lab.conf
systemctl enable systemd-networkd.service
# The apt timers would take the apt lock in the middle of a test.
systemctl mask apt-daily.timer apt-daily-upgrade.timer console-getty.service
for name in ${OPTIONAL_PACKAGES.join(' ')}; do
  mkdir -p "${packageDir('$name')}/partial"
  apt-get install -qq --download-only --no-install-recommends -o "Dir::Cache::archives=${packageDir('$name')}" "$name"
done
rm -f /etc/ssh/ssh_host_* /etc/machine-id /var/lib/dbus/machine-id /etc/resolv.conf /etc/hostname
mkdir -p /opt/tsplay-lab
: >/opt/tsplay-lab/node
apt-get clean
`

/** The supported Debian releases, by number. */
export const suites = { 11: 'bullseye', 12: 'bookworm', 13: 'trixie' } as const
export type Debian = keyof typeof suites

/** Parses the value of `--debian` or TSPLAY_LAB_DEBIAN. The default is 12. @throws LabError */
export const debianOf = (text = process.env.TSPLAY_LAB_DEBIAN || '12'): Debian => {
  if (Object.hasOwn(suites, text)) return Number(text) as Debian
  throw new LabError(`the lab has Debian ${Object.keys(suites).join(', ')}, not ${text}`)
}

/** The recipe of the systemd hosts. TSPLAY_LAB_PACKAGES adds Debian packages, separated by spaces. */
export const systemdRecipe = (debian: Debian = 12): Recipe => ({
  suite: suites[debian],
  packages: [...PACKAGES, ...(process.env.TSPLAY_LAB_PACKAGES ?? '').split(/\s+/).filter(Boolean).sort()],
  script: SCRIPT,
})

/** Returns the name of an image: a hash of its inputs. */
export const hashOf = (parts: unknown): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12)

/**
 * Returns the directory of the image with this hash, calling `build` if it is not cached. The image is built in a
 * temporary directory and then renamed, so an interrupted build leaves no partial image.
 */
export const ensureImage = async (hash: string, build: (root: string) => Promise<void>): Promise<string> => {
  const imageDir = join(IMAGE_CACHE, hash)
  const root = join(imageDir, 'root')
  if (existsSync(root)) return root
  return withLock(join(IMAGE_CACHE, `${hash}.lock`), 1_800_000, async () => {
    if (existsSync(root)) return root
    const partialDir = join(IMAGE_CACHE, `${hash}.half.${process.pid}`)
    await removePartialBuilds(hash)
    mkdirSync(join(partialDir, 'root'), { recursive: true })
    await build(join(partialDir, 'root'))
    renameSync(partialDir, imageDir)
    return root
  })
}

/** Cleans up after interrupted builds. An orphaned build may still be writing; the next build removes those files. */
const removePartialBuilds = async (hash: string): Promise<void> => {
  for (const name of readdirSync(IMAGE_CACHE).filter((entry) => entry.startsWith(`${hash}.half.`))) {
    await removeTree(join(IMAGE_CACHE, name)).catch(() => {})
  }
}

const PROGRESS_INTERVAL_MS = 5_000

/** Returns a listener for debootstrap's output that logs the current step, at most once per interval. */
export const progressLogger = (log: (line: string) => void, now = Date.now): ((output: string) => void) => {
  const start = now()
  let loggedAt = start
  return (output) => {
    const step = [...output.matchAll(/^I: (.+)\n/gm)].at(-1)?.[1]
    if (step === undefined || now() - loggedAt < PROGRESS_INTERVAL_MS) return
    loggedAt = now()
    log(`  ${Math.round((loggedAt - start) / 1000)} s: ${step.trim()}`)
  }
}

/** Returns the image of a recipe. Builds it with debootstrap if it is not cached, and logs the progress. */
export const debianImage = (recipe: Recipe, title: string, log: (line: string) => void): Promise<string> =>
  ensureImage(hashOf(recipe), async (root) => {
    log(`building the image of ${title}: once, one to three minutes`)
    const include = `--include=${recipe.packages.join(',')}`
    const args = ['--variant=minbase', include, recipe.suite, root]
    const built = await run('debootstrap', args, { timeoutMs: 1_800_000, onOutput: progressLogger(log) })
    if (built.code !== 0) throw new LabError(debootstrapFailed(root, built.stdout))
    await runOrThrow('chroot', [root, '/bin/sh', '-c', recipe.script], { timeoutMs: 300_000 })
    writeFileSync(join(root, '..', 'recipe.json'), `${JSON.stringify(recipe, null, 2)}\n`)
  })

/** Builds the image of the systemd hosts: Debian with sshd, similar to a cloud image. */
export const systemdImage = (log: (line: string) => void, debian: Debian): Promise<string> =>
  debianImage(systemdRecipe(debian), `Debian ${debian}`, log)

const debootstrapFailed = (root: string, output: string): string => {
  const last = output.trim().split('\n').slice(-2).join(' / ')
  const log = join(root, 'debootstrap/debootstrap.log')
  return `debootstrap failed: ${last}; is Debian's mirror reachable? Its log: ${log}`
}
