import { pure } from 'tsplay'
import { combine, type Problem, wrongSetting } from 'tsplay/kit'
import { kubeInventoryPath } from 'tsplay/roles/kube_common/functions/paths.js'
import { minorOf } from 'tsplay/roles/lib/cluster/releases.js'
import { inBothPlaces } from 'tsplay/roles/lib/objects/chart/traefik-keys.js'
import { type ChartItem as Chart, withChartFiles } from 'tsplay/roles/lib/objects/input/chart-files.js'
import { parseValues, valuesOf } from 'tsplay/roles/lib/objects/input/scalars.js'
import { valuesText } from 'tsplay/roles/lib/objects/input/values-file.js'

/** Returns the items of `cluster_charts` with the content of their files, and the problems of the others. */
export function kubeChartFiles(
  items: readonly Chart[] | null,
  isK3s: boolean,
  playbookDir: string,
  inventoryDir?: string,
): { charts: Chart[]; problems: Problem[] } {
  const problems: Problem[] = []
  const charts = (items ?? []).flatMap((item) => {
    try {
      const chart = withChartFiles(item, (path) => kubeInventoryPath(path, playbookDir, inventoryDir), isK3s)
      if (!isK3s) refuseSpec(chart)
      return chart
    } catch (error) {
      const place = { setting: 'cluster_charts', path: ['name', item.name] }
      problems.push(wrongSetting(place, `chart ${item.name}: ${(error as Error).message}`))
      return []
    }
  })
  return { charts, problems }
}

/** `bootstrap` is accepted and ignored: Helm runs on the server, so it needs no pod to install a chart. */
function refuseSpec({ spec }: Chart): void {
  const other = Object.keys(spec ?? {}).find((key) => key !== 'bootstrap' && key !== 'plainHTTP')
  if (other !== undefined) throw new Error(`spec.${other} is for the Helm controller of k3s: remove it`)
}

const loginOf = (username?: string, password?: string) =>
  // A password from a file or a vault may end with a line break.
  username && password
    ? { login: { username: String(username), password: String(password).replace(/\r?\n$/, '') } }
    : {}

/** Wraps an object for k3s's Helm controller as a source for kube_objects. */
const helmObject = (label: string, kind: string, name: string, spec: unknown, state = 'present') => ({
  label,
  namespace: 'kube-system',
  state,
  objects: [{ apiVersion: 'helm.cattle.io/v1', kind, metadata: { name, namespace: 'kube-system' }, spec }],
})

const specOf = ({ name, chart, namespace, repo, version, values, force_conflicts, content, spec }: Chart) =>
  combine(
    { chart: chart ?? name, targetNamespace: namespace ?? 'default', createNamespace: true },
    repo === undefined ? {} : { repo },
    version === undefined ? {} : { version: typeof version === 'number' ? String(version) : version },
    content === undefined ? {} : { chartContent: content },
    values === undefined ? {} : { valuesContent: valuesText(values) },
    force_conflicts ? { forceConflicts: true } : {},
    spec ?? {},
  )

export const k3sCharts = pure(({ cluster_charts: charts }: { cluster_charts: readonly Chart[] | null }) =>
  (charts ?? []).map((chart) => ({
    ...helmObject(`chart ${chart.name}`, 'HelmChart', chart.name, specOf(chart), chart.state),
    ...(chart.values_layers && { values_layers: chart.values_layers }),
    ...loginOf(chart.username, chart.password),
    ...(chart.update_crds && { update_crds: chart.update_crds }),
  })),
)

function traefikText(given: unknown): string {
  try {
    const values = valuesOf('k3s_traefik_values', given)
    const completed = inBothPlaces(values)
    return valuesText(completed === values ? given : completed)
  } catch {
    // The check of the inventory reports invalid values.
    return valuesText(given)
  }
}

export const k3sTraefikValues = pure(({ k3s_traefik_values: values }: { k3s_traefik_values: unknown }) =>
  values === null
    ? []
    : [helmObject('values of Traefik', 'HelmChartConfig', 'traefik', { valuesContent: traefikText(values) })],
)

/** Whether one of the sources may have an object for the Helm controller. */
export const kubeHasHelmObjects = pure(
  (
    sources: readonly { readonly objects: readonly { kind: string }[]; readonly ciphertext?: string }[],
  ): boolean =>
    sources.some(
      ({ objects, ciphertext }) => ciphertext || objects.some(({ kind }) => kind.startsWith('HelmChart')),
    ),
)

/** Converts an item of `cluster_charts` to arguments for the Helm of a server. */
export const kubeHelmArguments = pure(
  ({
    name,
    chart,
    namespace,
    repo,
    version,
    values,
    force_conflicts,
    state,
    content,
    update_crds,
    values_layers,
    username,
    password,
    spec,
  }: Chart) => ({
    name,
    chart_ref: chart ?? name,
    release_namespace: namespace ?? 'default',
    create_namespace: true,
    release_values: (typeof values === 'string' ? parseValues(`values of ${name}`, values) : values) ?? {},
    ...(repo === undefined ? {} : { chart_repo_url: repo }),
    ...(version === undefined ? {} : { chart_version: version }),
    force_conflicts: force_conflicts ?? false,
    state: state ?? 'present',
    ...(content && { content }),
    ...(values_layers && { values_layers }),
    ...loginOf(username, password),
    ...(Object(spec).plainHTTP === true && { plain_http: true }),
    ...(update_crds && { update_crds }),
  }),
)

/** Returns whether the Helm controller of k3s runs, and the packaged charts in the order of their installation. */
export const k3sHelmController = pure(
  (
    isEnabled: boolean = false,
    disabled: readonly string[] = [],
    settings: Readonly<Record<string, unknown>> = {},
    release: string | null = null,
  ) => {
    const runs = isEnabled && String(settings['disable-helm-controller']) !== 'true'
    const off = [disabled, settings.disable].join().split(/\s*,\s*/)
    const hasGatewayCrds = release !== null && minorOf(release) >= 37 && !off.includes('gateway-api-crd')
    const charts = [
      ...(hasGatewayCrds ? ['gateway-api-crd'] : []),
      ...(off.includes('traefik') ? [] : ['traefik-crd', 'traefik']),
    ]
    return { runs, charts: runs ? charts : [] }
  },
)
