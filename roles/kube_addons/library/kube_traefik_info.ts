import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, seconds, text, withoutNul } from 'tsplay/kit'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'
import { type Client, getObjects } from 'tsplay/roles/lib/kubernetes/client.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { parseValues } from 'tsplay/roles/lib/objects/input/scalars.js'
import { chartSpec, configOf, packagedChart, releaseOf } from 'tsplay/roles/lib/objects/kinds.js'
import { readReleases } from 'tsplay/roles/lib/objects/state/releases.js'
import {
  notesAfter,
  notesBefore,
  type Traefik,
  upgradeProblems,
} from 'tsplay/roles/lib/objects/traefik-notes.js'

type Found = Traefik & { readonly wanted?: string | undefined; readonly hasFailed?: boolean }

/** kube_addons reports invalid values. */
function valuesIn(content: string | undefined): unknown {
  try {
    return parseValues('values', content ?? '')
  } catch {
    return undefined
  }
}

async function read(client: Client): Promise<Found> {
  const reference = packagedChart('traefik')
  const [chart, config] = await getObjects(client, [reference, configOf(reference)])
  const [release] = await readReleases(client, [releaseOf(reference)])
  const { valuesContent, valuesSecrets, values } = Object(config?.spec)
  return {
    version: release?.chart.version,
    wanted: /traefik-(\d.*)\.tgz/.exec(chartSpec(chart).chart ?? '')?.[1],
    // The release also has the values of Secrets.
    values: release?.values ?? valuesIn(valuesContent),
    hasValues: Boolean(valuesContent || valuesSecrets || values),
    hasFailed: release?.status === 'failed',
  }
}

const isSettled = ({ version, wanted = version, hasFailed = false }: Found): boolean =>
  !version || version === wanted || hasFailed

export const kubeTraefikInfo = defineModule({
  name: 'kube_traefik_info',
  doc: {
    summary: "Tell what a version of k3s does to Traefik's chart and values",
    description:
      'Runs on a server. Returns the installed `version`, whether it `may_change`, the `problems` of an upgrade, the `warnings` and `risks` for a plan in `before`, and the `lines` and ' +
      '`warnings` for its result in `after`. Changes nothing.',
    examples: ['- kube_traefik_info: { upgrades: true }\n  register: traefik'],
  },
  args: z.strictObject({
    upgrades: bool.default(false).describe('Whether the run changes the version of k3s.'),
    answers: bool.default(true).describe('Whether the API server can be asked.'),
    values: withoutNul(z.string())
      .nullable()
      .default(null)
      .describe('The values that the run applies, as YAML.'),
    former: text.nullable().default(null).describe('The version of the chart before the run.'),
    wait_timeout: z
      .number()
      .min(0)
      .default(0)
      .describe('How long to wait until k3s has installed its chart, in seconds.'),
    kubectl,
    timeout: seconds.default(60).describe('Time limit of each request, in seconds.'),
  }),
  async probe(host, { upgrades, answers, values, former, wait_timeout, kubectl, timeout }) {
    const client = { host, kubectl: kubectlLine(kubectl), timeout }
    const unknown: Found = { version: undefined, values: undefined, hasValues: false }
    // An upgrade may be the repair of an API server that is down.
    const orUnknown = (error: unknown): Found => {
      if (error instanceof ModuleFailure) return { ...unknown, hasValues: true }
      throw error
    }
    const found = answers
      ? await poll(host, { wait_timeout, wait_sleep: 2 }, () => read(client), isSettled).catch(orUnknown)
      : unknown
    return {
      version: found.version ?? null,
      problems: upgrades ? upgradeProblems(found) : [],
      may_change: upgrades || !answers,
      before: notesBefore(
        values === null ? found : { ...found, values: valuesIn(values), hasValues: true },
        upgrades,
      ),
      after: notesAfter(found, former, found.wanted),
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_args, found) => found,
})
