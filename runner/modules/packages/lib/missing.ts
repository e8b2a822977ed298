import { ModuleFailure, type ProbeHost, type Resource, Unpredictable } from '../../kit/module.js'
import { shellScript } from '../../kit/script.js'
import { joinWords } from '../../kit/shell-words.js'
import { readSimulation, simulationOf } from './simulate.js'
import type { PackageChanges, PackageSpec } from './wanted.js'

const script = shellScript(
  'simulate-packages',
  'probe',
  ['words'],
  `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
eval "$words" 2>&1 </dev/null
exit 0`,
)

/**
 * Simulates the installation and returns the packages that the package manager cannot find.
 * @throws ModuleFailure for any other apt error, or Unpredictable if the package lists are missing or will be updated first
 */
export async function missingPackages(
  host: ProbeHost,
  spec: PackageSpec,
  work: PackageChanges,
): Promise<Resource[]> {
  const words = simulationOf(spec, work)
  if (!words) return []
  const text = (await host.query(script({ words: joinWords(words) }))).stdout.toString('utf8')
  const { missing, packageListsMissing } = readSimulation(work.manager, text)
  // Report other errors only for apt, because only there are they certain to recur in a real run.
  const errors = work.manager === 'apt' ? text.split('\n').filter((line) => line.startsWith('E: ')) : []
  if (work.update && (missing.length > 0 || errors.length > 0))
    throw new Unpredictable(
      `the package lists are updated first: they do not have ${missing.join(', ') || errors[0]} yet`,
    )
  if (packageListsMissing)
    throw new Unpredictable(
      `this host has no package lists yet, so ${work.manager} cannot look up the packages`,
    )
  if (errors.length > 0 && missing.length === 0) throw new ModuleFailure(errors.join('\n'))
  return missing.map((name) => `package:${name}`)
}
