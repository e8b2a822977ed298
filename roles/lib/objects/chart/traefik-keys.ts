import { mergeValues, type Values } from './values.js'

/** A value that Traefik's chart reads in another place from some major version on. k3s removes the chart's schema, so Helm does not object. */
export interface MovedKey {
  readonly from: string
  readonly to: string
  readonly since: number
  /** What happens without it, if it restricts access. */
  readonly risk?: string
  /** What to do before the upgrade, if no values suit both charts. */
  readonly advice?: string
  /** Set if the key stays, but takes a mapping in place of text. */
  readonly wasText?: true
}

const services = ['service', 'service.additionalServices.*']
const noRedirect = 'the port no longer redirects'

const accessLogKeys = {
  'filters.statuscodes': 'filters.statusCodes',
  'filters.retryattempts': 'filters.retryAttempts',
  'filters.minduration': 'filters.minDuration',
  'fields.general.defaultmode': 'fields.defaultMode',
  'fields.general.names': 'fields.names',
  'fields.headers.defaultmode': 'fields.headers.defaultMode',
  'fields.queryParameters.defaultmode': 'fields.queryParameters.defaultMode',
}

const moves: readonly MovedKey[] = [
  {
    from: 'ports.*.redirectTo',
    to: 'ports.*.redirections',
    since: 34,
    risk: `Helm may fail, or ${noRedirect}`,
    advice: 'in the run that upgrades k3s, replace it by',
  },
  { from: 'ports.*.redirections', to: 'ports.*.http.redirections', since: 39, risk: noRedirect },
  {
    from: 'ports.*.middlewares',
    to: 'ports.*.http.middlewares',
    since: 39,
    risk: 'requests bypass these middlewares',
  },
  { from: 'ports.*.tls', to: 'ports.*.http.tls', since: 39, risk: 'the port loses these TLS settings' },
  ...services.flatMap((service) =>
    Object.entries({
      type: service === 'service' ? 'Traefik gets a LoadBalancer' : '',
      loadBalancerSourceRanges: 'all addresses can connect',
      loadBalancerClass: 'the default load balancer serves Traefik',
      externalIPs: '',
      ipFamilyPolicy: '',
      ipFamilies: '',
    }).map(([key, risk]) => ({
      from: `${service}.${key}`,
      to: `${service}.spec.${key}`,
      since: 40,
      ...(risk && { risk }),
    })),
  ),
  { from: 'providers.kubernetesIngressNginx', to: 'providers.kubernetesIngressNGINX', since: 40 },
  ...['kubernetesGateway', 'knative'].map((provider) => ({
    from: `providers.${provider}.labelselector`,
    to: `providers.${provider}.labelSelector`,
    since: 38,
    risk: 'the provider also serves objects without these labels',
  })),
  {
    from: 'providers.file.content',
    to: 'providers.file.content',
    since: 41,
    risk: 'all routes of the file provider are lost',
    advice: 'in the run that upgrades k3s, and not earlier, write a mapping in',
    wasText: true,
  },
  { from: 'logs.general', to: 'log', since: 41 },
  { from: 'logs.access', to: 'accessLog', since: 41 },
  ...['logs.access', 'accessLog'].flatMap((parent) =>
    Object.entries(accessLogKeys).map(([from, to]) => ({
      from: `${parent}.${from}`,
      to: `accessLog.${to}`,
      since: 41,
      ...(from.includes('general') && { risk: 'the access log can have fields that you have dropped' }),
    })),
  ),
]

const valueAt = (values: unknown, path: string): unknown =>
  path.split('.').reduce((inner, key) => Object(inner)[key], values)

const isSet = (value: unknown): boolean =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value)

/** The newer charts, or the values that k3s gives them, have these as their defaults. */
const harmless: Readonly<Record<string, string>> = {
  'service.type': '"LoadBalancer"',
  'service.ipFamilyPolicy': '"PreferDualStack"',
  'logs.access.fields.general.defaultmode': '"keep"',
  'ports.websecure.tls': '{"enabled":true}',
}

/** Returns the keys of these values that some chart has moved, unless their new places are set too. */
export function movedKeys(values: unknown): MovedKey[] {
  const all = moves.flatMap((move) => {
    const [parent = '', rest] = move.from.split('.*')
    const names = rest === undefined ? [''] : Object.keys(Object(valueAt(values, parent)))
    return names.map((name) => ({
      ...move,
      from: move.from.replace('*', name),
      to: move.to.replace('*', name),
    }))
  })
  const isOutdated = (key: MovedKey): boolean =>
    key.wasText
      ? typeof valueAt(values, key.from) === 'string'
      : key.advice !== undefined || !isSet(valueAt(values, key.to))
  return all.filter(
    (key) =>
      isSet(valueAt(values, key.from)) &&
      JSON.stringify(valueAt(values, key.from)) !== harmless[key.from] &&
      isOutdated(key),
  )
}

/** Returns the values with each moved key in both places, so that they suit the chart of any k3s. Keys with `advice` cannot be. */
export function inBothPlaces(values: Values): Values {
  const at = (path: string, value: unknown): Values =>
    path.split('.').reduceRight((inner, key) => ({ [key]: inner }), value) as Values
  return movedKeys(values)
    .filter(({ advice }) => advice === undefined)
    .reduce((all, { from, to }) => mergeValues(all, at(to, valueAt(values, from))), values)
}

export const majorOf = (version: string): number => Number.parseInt(version.replace(/^v/, ''), 10)

/** k3s appends the upstream version, as in `37.1.1+up37.1.0`. */
export const shortVersion = (version: string): string => version.replace(/\+.*/, '')

export const ignoredKeys = (values: unknown, version: string): MovedKey[] =>
  movedKeys(values).filter(({ since }) => since <= majorOf(version))

/** @param version that of the installed chart, if there is one */
export function movedKeyText(
  { from, to, since, risk, advice = 'also set', wasText }: MovedKey,
  version = '',
): string {
  const effect = `ignores ${wasText ? 'text in ' : ''}${from}${risk ? `, so ${risk}` : ''}`
  return since <= majorOf(version)
    ? `Traefik's chart ${shortVersion(version)} ${effect}: ${wasText ? 'write a mapping in' : 'move it to'} ${to}`
    : `if k3s brings Traefik's chart ${since} or newer, that ${effect}: ${advice} ${to}`
}
