import { basename } from 'node:path'
import type { Registries } from '../host/cgroup-driver/containerd-config.js'

type ByHost<Value> = Readonly<Record<string, Value | null>>
type Login = Readonly<Record<string, unknown>>

interface Tls {
  readonly ca_file?: string
  readonly cert_file?: string
  readonly key_file?: string
  readonly insecure_skip_verify?: boolean
}

/** The value of `registries_config_yaml`. See https://docs.k3s.io/installation/private-registry */
export interface RegistrySettings {
  readonly mirrors?: ByHost<{ readonly endpoint?: readonly string[]; readonly rewrite?: unknown }>
  readonly configs?: ByHost<{ readonly auth?: Login; readonly tls?: Tls }>
}

const hostsDir = '/etc/containerd/certs.d'
const certificatesDir = '/etc/kubernetes/tsplay/registries.d'
const header = '# Written by tsplay.'

/** Returns an error message for each setting that is invalid or that containerd does not support. */
export function registryProblems(settings: RegistrySettings): string[] {
  const { mirrors, configs, ...others } = settings
  return [
    ...Object.keys(others).map((key) => `registries_config_yaml has the key ${key}: use mirrors and configs`),
    ...Object.keys({ ...mirrors, ...configs })
      .filter((host) => !/^(\*|[\w[][\w.:[\]-]*)$/.test(host))
      .map((host) => `'${host}' in registries_config_yaml is not the name of a registry`),
    ...Object.entries(mirrors ?? {})
      .filter(([, mirror]) => mirror?.rewrite)
      .map(
        ([host]) =>
          `containerd cannot rewrite the names of ${host}: put the prefix into the endpoint, as in https://mirror/v2/prefix`,
      ),
  ]
}

/** Returns the TLS lines of a hosts.toml. Matches `registry_files` by base name, so one inventory works for k3s and kubeadm. */
function tlsLines(tls: Tls, copied: readonly string[]): string[] {
  const path = (file: string) =>
    JSON.stringify(copied.includes(basename(file)) ? `${certificatesDir}/${basename(file)}` : file)
  const { ca_file: ca, cert_file: cert, key_file: key = cert } = tls
  return [
    ...(ca ? [`ca = ${path(ca)}`] : []),
    ...(cert ? [`client = [[${path(cert)}, ${path(key!)}]]`] : []),
    ...(tls.insecure_skip_verify ? ['skip_verify = true'] : []),
  ]
}

/** Renders a hosts.toml for each registry. containerd tries the mirrors in order, and then the registry itself. */
export function hostsFiles({ mirrors, configs }: RegistrySettings, copied: readonly string[]) {
  const tlsOf = (host: string) => tlsLines((configs?.[host] ?? configs?.['*'])?.tls ?? {}, copied)
  const mirrorLines = (endpoint: string) => {
    const url = new URL(endpoint.includes('://') ? endpoint : `https://${endpoint}`)
    const path = url.pathname.replace(/\/+$/, '')
    return [
      `[host.${JSON.stringify(url.origin + path)}]`,
      'capabilities = ["pull", "resolve"]',
      ...(path === '' || path.endsWith('/v2') ? [] : ['override_path = true']),
      ...tlsOf(url.host),
    ]
  }
  return Object.keys({ ...mirrors, ...configs }).map((host) => {
    const endpoints = (mirrors?.[host] ?? mirrors?.['*'])?.endpoint ?? []
    // TOML allows each table once, however the endpoint is spelled.
    const tables = new Map(endpoints.map(mirrorLines).map((table) => [table[0], table]))
    // containerd 1.6 requires the `host` table, even if it is empty.
    const lines = [header, ...tlsOf(host), '[host]', ...[...tables.values()].flat()]
    return {
      dest: `${hostsDir}/${host === '*' ? '_default' : host}/hosts.toml`,
      content: `${lines.join('\n')}\n`,
    }
  })
}

const loginFields = {
  username: 'username',
  password: 'password',
  auth: 'auth',
  identity_token: 'identitytoken',
}

/** Returns the registry settings that belong in containerd's config.toml. */
export function containerdRegistries({ mirrors, configs }: RegistrySettings): Registries {
  const logins = Object.entries(configs ?? {}).flatMap(([host, config]) => {
    const fields = Object.entries(loginFields).flatMap(([given, name]) =>
      config?.auth?.[given] === undefined ? [] : [[name, String(config.auth[given])]],
    )
    return fields.length === 0
      ? []
      : [[host === 'docker.io' ? 'registry-1.docker.io' : host, Object.fromEntries(fields)]]
  })
  const isUsed = Object.keys({ ...mirrors, ...configs }).length > 0
  return { dir: isUsed ? hostsDir : null, logins: Object.fromEntries(logins) }
}
