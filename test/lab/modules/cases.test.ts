import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, test } from 'vitest'
import { isSlow } from '../../slow.js'
import { type Case, readCases } from '../../support/cases.js'
import { playCase } from '../../support/play-case.js'
import type { Debian } from '../image.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { type LabBenchHost, labBench } from './bench.js'
import { connectLabHost } from './hosts.js'

interface HostKind {
  readonly title: string
  /** The shell behind /bin/sh. */
  readonly shell: 'dash' | 'bash' | 'busybox'
  readonly name: string
  readonly systemd: boolean
  /** The Debian release, if it differs from the lab's default. */
  readonly debian?: Debian
  /** Extra packages and a setup script, run as root, that make the host more realistic. */
  readonly packages?: string
  readonly prepare?: string
  /** The modules to skip because their tools cannot work on this host. */
  readonly without?: readonly string[]
}

/** test/processes/modules/cases.test.ts also runs the cases that do not need root, under the busybox shell. */
const defaultKind: HostKind = { title: 'Debian 12', shell: 'dash', name: 'server-1', systemd: true }

const slowKinds: readonly HostKind[] = [
  { title: 'busybox alone', shell: 'busybox', name: 'box-1', systemd: false },
  { title: 'Debian 12 with bash as sh', shell: 'bash', name: 'server-2', systemd: true },
  { title: 'systemd with the shell of busybox', shell: 'busybox', name: 'server-3', systemd: true },
  {
    title: 'Debian 13 in German, with fish as login shell and a /tmp where nothing can be executed',
    shell: 'dash',
    name: 'agent-1',
    systemd: true,
    debian: 13,
    packages: 'fish locales',
    prepare: `sed -i 's/^# *de_DE.UTF-8/de_DE.UTF-8/' /etc/locale.gen
locale-gen >&2
echo LANG=de_DE.UTF-8 >/etc/default/locale
usermod -s /usr/bin/fish debian
mount -t tmpfs -o noexec,mode=1777 tmpfs /tmp`,
  },
  {
    title: 'Debian 11 with tcsh as login shell and a full /tmp',
    shell: 'dash',
    name: 'agent-2',
    systemd: true,
    debian: 11,
    packages: 'tcsh',
    prepare: `usermod -s /bin/tcsh debian
mount -t tmpfs -o size=4k,mode=1777 tmpfs /tmp
yes 2>/dev/null | head -c 8192 >/tmp/full || :`,
    // apt and dpkg-deb write to /tmp.
    without: ['apt', 'package', 'dpkg_selections', 'locale_gen'],
  },
  {
    title: 'Debian 13 with uutils, sudo-rs and zsh as login shell',
    shell: 'dash',
    name: 'agent-2',
    systemd: true,
    debian: 13,
    packages: 'rust-coreutils sudo-rs zsh',
    prepare: `usermod -s /usr/bin/zsh debian
for tool in /usr/lib/cargo/bin/coreutils/*; do ln -sf "$tool" /usr/bin/; done
ln -sf /usr/lib/cargo/bin/sudo /usr/bin/sudo`,
  },
]

/** The packages that the cases need and the base image lacks. */
const packages = 'file unzip xz-utils zstd bzip2 cron busybox'
const files = readCases(fileURLToPath(new URL('../../cases', import.meta.url)))

const runsOn = ({ shells, needs }: Case, { shell, systemd }: HostKind) => {
  if (shell === 'busybox') return (shells?.includes(shell) ?? true) && (needs === 'systemd') === systemd
  return (shells?.includes(shell) ?? true) && (needs !== 'systemd' || systemd)
}

for (const kind of isSlow ? [defaultKind, ...slowKinds] : [defaultKind])
  describe(`on ${kind.title}`, () => {
    let benchHost: LabBenchHost
    beforeAll(async () => {
      const lab = openLab(ourLabDir())
      await lab.fresh(kind.name, kind.debian)
      if (kind.systemd) {
        await lab.install(kind.name, 'curl', 'iptables', 'nftables', 'ufw')
        const install = `apt-get -qq update && apt-get -qq install -y --no-install-recommends ${packages} ${kind.packages ?? ''} >&2`
        const program = `set -e
export DEBIAN_FRONTEND=noninteractive
${install}
${kind.prepare ?? ''}
ln -sf ${kind.shell} /bin/sh`
        const { code, stderr } = await lab.exec(kind.name, program, 'root')
        if (code !== 0) throw new Error(`${kind.title}: ${stderr}`)
      }
      const { root } = lab.hosts.find(({ name }) => name === kind.name)!
      benchHost = { host: await connectLabHost(lab, kind.name), root }
    })
    afterAll(async () => {
      await benchHost?.host.close()
      if (kind.debian) await openLab(ourLabDir()).fresh(kind.name)
    })

    for (const { module, cases } of files.filter(({ module }) => !kind.without?.includes(module)))
      for (const one of cases.filter((one) => runsOn(one, kind)))
        test(`${module}: ${one.name}`, async () => {
          const bench = await labBench(one, benchHost)
          try {
            await playCase(module, one, bench)
          } finally {
            await bench.close()
          }
        })
  })
