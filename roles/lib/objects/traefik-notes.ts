import { type Problem, refusal } from 'tsplay/kit'
import { ignoredKeys, majorOf, movedKeys, movedKeyText, shortVersion } from './chart/traefik-keys.js'

export interface Traefik {
  /** The version of the installed chart. */
  readonly version: string | undefined
  /** The values of the user. */
  readonly values: unknown
  readonly hasValues: boolean
}

const releaseNotes = 'https://github.com/traefik/traefik-helm-chart/releases'

/** Returns the warnings of a plan. Which chart a version of k3s has is known only when it runs. */
export function notesBefore(
  { version, values, hasValues }: Traefik,
  upgrades: boolean,
): { warnings: string[]; risks: string[] } {
  const keys = upgrades || version === undefined ? movedKeys(values) : ignoredKeys(values, version)
  const installed = version === undefined ? '' : ` ${shortVersion(version)}`
  const general = `the new k3s may replace Traefik's chart${installed} with one that ignores some of your values: see the release notes of k3s`
  return {
    warnings: [...(upgrades && hasValues ? [general] : []), ...keys.map((key) => movedKeyText(key, version))],
    risks: keys.filter(({ risk }) => risk).map((key) => movedKeyText(key, version)),
  }
}

/** Refuses an upgrade that may lift a restriction. The new chart starts with the installed values, before a run can change them. */
export const upgradeProblems = ({ version, values }: Traefik): Problem[] =>
  movedKeys(values)
    .filter(({ risk, advice, since }) => risk && !advice && version !== undefined && since > majorOf(version))
    .map((key) =>
      refusal(
        movedKeyText(key, version),
        { text: 'For k3s_traefik_values, tsplay sets both keys. Apply them first', command: 'addons' },
        'In your own HelmChartConfig, set both keys, and apply that first',
      ),
    )

/**
 * Returns what an upgrade or an installation has done.
 * @param wanted the version of the chart that k3s has now
 */
export function notesAfter(
  { version, values, hasValues }: Traefik,
  former: string | null,
  wanted: string | undefined,
): { lines: string[]; warnings: string[] } {
  if (version === undefined) return { lines: [], warnings: [] }
  const ignored = ignoredKeys(values, version).map((key) => movedKeyText(key, version))
  const [before, after] = [shortVersion(former ?? version), shortVersion(wanted ?? version)]
  const change = `Traefik's chart ${before} → ${after}`
  if (after !== shortVersion(version))
    return {
      lines: [],
      warnings: [
        `${change} is not installed yet: see kubectl logs -n kube-system job/helm-install-traefik`,
        ...ignored,
      ],
    }
  if (hasValues && majorOf(before) !== majorOf(after))
    return {
      lines: [],
      warnings: [`${change} is a new major version: check your values with ${releaseNotes}`, ...ignored],
    }
  return { lines: before === after ? [] : [change], warnings: ignored }
}
