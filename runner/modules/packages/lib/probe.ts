import { findPath } from '../../files/lib/fragments.js'
import type { ProbeHost } from '../../kit/module.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { joinWords } from '../../kit/shell-words.js'
import { queryApt } from './ask-apt.js'
import { queryApk, queryPacman } from './ask-others.js'
import { queryRpm } from './ask-rpm.js'
import { aptUpgrade } from './commands.js'
import {
  bareName,
  type ManagerName,
  managers,
  type PackageSpec,
  type PackageState,
  type PendingChange,
} from './wanted.js'

const script = shellScript(
  'probe-packages',
  'probe',
  ['manager', 'names', 'latest', 'deb', 'simulate', 'clean', 'probe_options', 'repositories', 'apk_database'],
  `${findPath}LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
has() { command -v "$1" >/dev/null 2>&1; }
newer() {
  time=$(stat -c %Y "$1") || exit 1
  if [ "$time" -gt "$newest" ]; then newest=$time; fi
}
${queryApt}${queryRpm}${queryPacman}${queryApk}if [ "$manager" = auto ]; then
  manager=none
  for tool in ${managers.join(' ')}; do
    case $tool in apt) program=apt-get ;; *) program=$tool ;; esac
    if has "$program"; then
      manager=$tool
      break
    fi
  done
elif [ "$manager" = apt ]; then has apt-get || manager=none
else
  [ "$manager" != dnf ] || has dnf || manager=yum
  has "$manager" || manager=none
fi
echo "manager $manager"
eval "set -- $names"
case $manager in
  apt) ask_apt "$@" ;;
  dnf | yum | zypper) ask_rpm "$@" ;;
  pacman) ask_pacman "$@" ;;
  apk) ask_apk "$@" ;;
esac
exit 0`,
)

/** Probes all packages in one round trip. */
export async function probePackages(
  host: ProbeHost,
  spec: PackageSpec,
  apkDatabase = '/lib/apk/db/installed',
): Promise<PackageState> {
  const { stdout } = await host.query(
    script({
      manager: spec.use,
      names: joinWords(spec.names.map(bareName)),
      latest:
        spec.upgrade === undefined
          ? yesNo(spec.state === 'latest' || (spec.only_upgrade && spec.use === 'apt'))
          : 'all',
      deb: spec.deb ?? '',
      simulate: joinWords(simulationArgs(spec)),
      clean: spec.clean ?? '',
      probe_options: joinWords(spec.probeOptions),
      repositories: joinWords(spec.repositories ?? []),
      apk_database: apkDatabase,
    }),
  )
  return readPackages(stdout.toString('utf8'))
}

/** Returns the apt-get operation to simulate, if dpkg cannot predict the result. */
function simulationArgs({ upgrade, buildDep, autoremove, names, deb, options }: PackageSpec): string[] {
  if (upgrade !== undefined)
    return [...options, ...(autoremove ? ['--auto-remove'] : []), ...aptUpgrade(upgrade)]
  if (buildDep) return [...options, 'build-dep', ...names]
  return autoremove && names.length === 0 && deb === undefined ? ['autoremove'] : []
}

/** Parses the output of the probe script. */
export function readPackages(text: string): PackageState {
  const installed = new Map<string, string>()
  const residual = new Set<string>()
  const provided = new Set<string>()
  const candidates = new Map<string, string>()
  const pending: PendingChange[] = []
  const missing = new Set<string>()
  let manager: PackageState['manager'] = 'none'
  let listsAge = Number.POSITIVE_INFINITY
  let cachedFiles = 0
  let currentPackage = ''
  let deb: PackageState['deb']
  const readers: Readonly<Record<string, (words: readonly string[], line: string) => void>> = {
    manager: ([name = 'none']) => {
      manager = name as ManagerName
    },
    lists: ([newest, now]) => {
      if (Number(newest) > 0) listsAge = Number(now) - Number(newest)
    },
    package: ([status, name = '', version = '', architecture = '']) => {
      if (status === 'installed') {
        installed.set(name, version)
        installed.set(`${name}:${architecture}`, version)
      } else if (status !== 'not-installed') residual.add(name)
    },
    provides: (_words, line) => {
      for (const part of line.slice('provides '.length).split(','))
        provided.add(part.trim().replace(/[ (:].*/, ''))
    },
    candidate: ([name = '', version = '']) => candidates.set(name, version),
    deb: ([name = '', version = '', comparison = '']) => {
      deb = { name, version, installed: comparison }
    },
    // Skip duplicates, because two repositories may offer the same version.
    will: (_words, line) => {
      const next = readPending(line)
      if (!pending.some(({ name, after }) => name === next.name && after === next.after)) pending.push(next)
    },
    fetched: ([count]) => {
      cachedFiles = Number(count)
    },
    missing: (_words, line) => missing.add(line.slice('missing '.length)),
    'Candidate:': ([version = '']) => {
      if (version !== '(none)') candidates.set(currentPackage, version)
    },
  }
  const lines = text.split('\n')
  for (const line of lines) {
    const [kind = '', ...words] = line.trim().split(/\s+/)
    if (Object.hasOwn(readers, kind)) readers[kind]!(words, line.trim())
    else if (/^\S+:$/.test(line)) currentPackage = line.slice(0, -1)
  }
  const noPackageLists = lines.includes('blind')
  const found = {
    manager,
    installed,
    remains: residual,
    provided,
    candidates,
    pending,
    missing,
    noPackageLists,
    listsAge,
    fetched: cachedFiles,
  }
  return deb ? { ...found, deb } : found
}

/** Parses `will Inst NAME [OLD] (NEW …)` or `will Remv NAME [OLD]`. */
function readPending(line: string): PendingChange {
  const [, verb, name = '', rest = ''] = /^will (Inst|Remv) (\S+)(.*)$/.exec(line) ?? []
  const old = /^ \[([^\]]*)\]/.exec(rest)
  const before = old ? old[1] || 'installed' : null
  return { name, before, after: verb === 'Remv' ? null : (/\((\S+?)[\s)]/.exec(rest)?.[1] ?? '') }
}
