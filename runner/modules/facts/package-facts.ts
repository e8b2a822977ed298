import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { outputLines } from '../kit/outcome.js'
import { textList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'

const args = z.strictObject({
  manager: textList
    .transform((names) => names.map((name) => name.toLowerCase().replace(/^(dnf5?|yum|zypper)$/, 'rpm')))
    .default(['auto'])
    .describe(
      'Package managers to try, in this order: `apt`, `rpm`, `apk`, `pacman`, or `auto` for all of them.',
    ),
  strategy: z
    .enum(['first', 'all'])
    .default('first')
    .describe('Read the first of them that the host has, or all.'),
})

const script = shellScript(
  'package_facts',
  'probe',
  ['manager'],
  `if [ "$manager" = apt ] && command -v dpkg-query >/dev/null 2>&1; then
  echo apt
  dpkg-query -W -f '\${Status}|\${Package}|\${Version}|\${Architecture}|\${Section}|\${source:Package}\\n' | sed -n 's/^.* installed|//p'
elif [ "$manager" = rpm ] && command -v rpm >/dev/null 2>&1; then
  echo rpm
  rpm -qa --qf '%{NAME}|%{VERSION}|%{ARCH}|%{RELEASE}|%{EPOCH}\\n'
elif [ "$manager" = apk ] && command -v apk >/dev/null 2>&1; then
  echo apk
  apk info -v 2>/dev/null | sed -n 's/^\\(.*\\)-\\([^-]*-r[0-9]*\\)$/\\1|\\2/p'
elif [ "$manager" = pacman ] && command -v pacman >/dev/null 2>&1; then
  echo pacman
  pacman -Q | tr ' ' '|'
fi`,
)

type Package = Readonly<Record<string, string | number | null>>

/** Parses a line of package manager output into Ansible's package format. */
function readPackage(manager: string, line: string): readonly [string, Package] {
  const [name = '', version = '', arch = '', third = '', fourth = ''] = line.split('|')
  const common = { name, version, source: manager }
  if (manager === 'apt') return [name, { ...common, arch, category: third, origin: fourth }]
  if (manager === 'rpm')
    return [name, { ...common, arch, release: third, epoch: fourth === '(none)' ? null : Number(fourth) }]
  return [name, common]
}

/** Groups packages by name. A name can have several installed versions, as kernels do. */
export function readPackages(lines: readonly string[]): Record<string, readonly Package[]> {
  const [manager = '', ...others] = lines
  const packages = new Map<string, Package[]>()
  for (const line of others) {
    const [name, found] = readPackage(manager, line)
    packages.set(name, [...(packages.get(name) ?? []), found])
  }
  return Object.fromEntries(packages)
}

/** Lists the installed packages of a host. */
export const packageFacts = defineModule({
  name: 'package_facts',
  doc: {
    summary: 'List the installed packages as facts',
    description:
      'Sets `facts.packages` (in Jinja `ansible_facts.packages`): a list of installed versions for each package name.',
    examples: ['- name: List the installed packages\n  package_facts:'],
  },
  args,
  async probe(host, { manager: given, strategy }) {
    const managers = new Set(
      given.flatMap((name) => (name === 'auto' ? ['apt', 'rpm', 'apk', 'pacman'] : name)),
    )
    let packages: Map<string, readonly Package[]> | undefined
    for (const manager of managers) {
      const lines = outputLines((await host.query(script({ manager }))).stdout)
      if (lines.length === 0) continue
      packages ??= new Map()
      for (const [name, found] of Object.entries(readPackages(lines)))
        packages.set(name, [...(packages.get(name) ?? []), ...found])
      if (strategy === 'first' && packages.size > 0) break
    }
    if (!packages)
      throw new ModuleFailure(
        `no package manager found (tried ${[...managers].join(', ')})`,
        {},
        'manager may be apt, rpm, apk or pacman',
      )
    return Object.fromEntries(packages)
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, packages) => ({ facts: { packages }, ansible_facts: { packages } }),
})
