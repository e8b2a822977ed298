import type { KubeObject } from '../../kubernetes/manifest.js'
import type { Login } from '../input/source.js'
import { chartSpec, isChartConfig, isHelmChart, reference } from '../kinds.js'

/*
 * More users may read a HelmChart or HelmChartConfig than a Secret, so its secrets are in Secrets of its own. They are parts of
 * the chart: the record does not list them, and they are deleted when neither kind names them any more.
 */

export const chartSecretLabel = 'tsplay.dev/chart'

const valuesKey = 'values.yaml'

/** Older versions of k3s ignore the `valuesSecrets` of a HelmChartConfig that has no `valuesContent`. */
const noValues = '{}'

function valuesSecretOf(chart: KubeObject): KubeObject {
  const { name, namespace } = chart.metadata
  return reference('v1', 'Secret', `tsplay-${isChartConfig(chart) ? 'config' : 'values'}-${name}`, namespace)
}

const loginSecretOf = ({ metadata }: KubeObject): KubeObject =>
  reference('v1', 'Secret', `tsplay-login-${metadata.name}`, metadata.namespace)

/** Whether a HelmChart or HelmChartConfig has its values in a Secret of tsplay. */
export const hasSecretValues = (chart: KubeObject): boolean =>
  (isHelmChart(chart) || isChartConfig(chart)) &&
  chartSpec(chart).valuesSecrets?.[0]?.name === valuesSecretOf(chart).metadata.name

/** Returns references to the Secrets that tsplay has given to a HelmChart or HelmChartConfig. */
export function secretsOfChart(chart: KubeObject): KubeObject[] {
  if (!isHelmChart(chart) && !isChartConfig(chart)) return []
  const { authSecret, dockerRegistrySecret } = chartSpec(chart)
  const login = loginSecretOf(chart)
  const hasLogin = (authSecret ?? dockerRegistrySecret)?.name === login.metadata.name
  return [...(hasSecretValues(chart) ? [valuesSecretOf(chart)] : []), ...(hasLogin ? [login] : [])]
}

export interface ChartWithSecret {
  readonly chart: KubeObject
  readonly secret: KubeObject
}

function secretFor(
  chart: KubeObject,
  secret: KubeObject,
  texts: Readonly<Record<string, string>>,
): KubeObject {
  return {
    ...secret,
    metadata: { ...secret.metadata, labels: { [chartSecretLabel]: chart.metadata.name } },
    data: Object.fromEntries(
      Object.entries(texts).map(([key, text]) => [key, Buffer.from(text).toString('base64')]),
    ),
  }
}

const textIn = (secret: KubeObject | undefined, key: string): string =>
  Buffer.from(Object(secret?.data)[key] ?? '', 'base64').toString()

/** Gives a HelmChart or HelmChartConfig its values in a Secret. The user's own `valuesSecrets` override them. */
export function withValuesSecret(chart: KubeObject, values: string): ChartWithSecret {
  const spec = chartSpec(chart)
  const secret = secretFor(chart, valuesSecretOf(chart), { [valuesKey]: values })
  const valuesSecrets = [{ name: secret.metadata.name, keys: [valuesKey] }, ...(spec.valuesSecrets ?? [])]
  const inline = isChartConfig(chart) && { valuesContent: noValues }
  return { chart: { ...chart, spec: { ...spec, ...inline, valuesSecrets } }, secret }
}

/** Returns the login for the registry of an `oci://` chart, in the format of Docker. */
export const registryConfig = (chart: string, { username, password }: Login): string =>
  JSON.stringify({
    auths: {
      [registryKey(chart.split('/')[2]!)]: {
        auth: Buffer.from(`${username}:${password}`).toString('base64'),
      },
    },
  })

/** Docker Hub has its logins under another name. */
const registryKey = (host: string): string =>
  /^(registry-1\.)?docker\.io$/.test(host) ? 'https://index.docker.io/v1/' : host

export function withLoginSecret(chart: KubeObject, login: Login): ChartWithSecret {
  const spec = chartSpec(chart)
  const isOci = spec.chart?.startsWith('oci://')
  const secret = secretFor(
    chart,
    loginSecretOf(chart),
    isOci ? { '.dockerconfigjson': registryConfig(spec.chart!, login) } : login,
  )
  const field = isOci ? 'dockerRegistrySecret' : 'authSecret'
  return { chart: { ...chart, spec: { ...spec, [field]: { name: secret.metadata.name } } }, secret }
}

/** Reverses `withValuesSecret`, to compare or to render the values. */
export function withInlineValues(
  chart: KubeObject,
  find: (secret: KubeObject) => KubeObject | undefined,
): KubeObject {
  if (!hasSecretValues(chart)) return chart
  const { valuesSecrets: [, ...others] = [], ...spec } = chartSpec(chart)
  const valuesContent = textIn(find(valuesSecretOf(chart)), valuesKey)
  return { ...chart, spec: { ...spec, valuesContent, ...(others.length > 0 && { valuesSecrets: others }) } }
}

/** The first version of each minor of k3s whose HelmCharts have `valuesSecrets`. */
export const valuesSecretsSince = ['v1.30.12+k3s1', 'v1.31.8+k3s1', 'v1.32.4+k3s1']

export const newerK3sAdvice = `Upgrade k3s first, to at least one of ${valuesSecretsSince.join(', ')}`
