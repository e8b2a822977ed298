import { basename } from 'node:path'
import { fromYaml } from 'tsplay/kit'
import { type HostFiles, readHostFiles } from '../../cluster/host-files.js'
import { formerCasFile, type Identity, readIdentity } from '../../cluster/identity.js'
import { nodeNameIn } from '../../cluster/node-name.js'
import type { Halfway, Installed, Settings, Text } from '../../cluster/types.js'
import { unprovenFact } from '../../cluster/unproven.js'
import { k3sHalfway } from '../halfway.js'
import { flagsOf } from './flags.js'
import { configDir, defaultConfigFile, defaultDataDir, registrationFile } from './script.js'
import { maskEnvironment, maskOf, maskSecrets } from './secrets.js'
import { type EnvironmentPart, mergeEnvironment, readOpenRc, readUnit, type Service } from './service.js'
import { type Effective, listOf, mergeSources } from './settings.js'
import { parseToken, type Token } from './token.js'
import { unfinishedOperations } from './unfinished.js'

/** The k3s installation on a host. Secrets are masked. */
export interface Installation extends Installed, Effective {
  readonly unit: Text
  readonly binary: Text
  readonly server: Text
  readonly node_ip: Text
  readonly flannel_iface: Text
  /** Whether tsplay wrote the service and config.yaml. */
  readonly managed: boolean
  /** Whether tsplay has prepared the host, or has begun to reset it. */
  readonly prepared: boolean
  readonly halfway?: Halfway
  /** The reason why the settings may be incomplete, or null. */
  readonly problem: Text
  /** Set if the host has the scripts of scheduled backups. */
  readonly backup_timer?: boolean
  /** Set if an agent has the setting `token`. */
  readonly token_kind?: Token['kind']
  /** Set if the data directory has keys for the encryption of Secrets. */
  readonly encryption_keys?: boolean
  readonly data_dir: string
  readonly datastore: 'etcd' | 'sqlite' | 'external' | null
  readonly cluster: Identity | null
  /** The name under which the host has joined, or null. */
  readonly node: Text
  readonly config_file: string
  /** Other data directories on the host that contain a datastore. */
  readonly other_data: readonly string[]
  /** The configuration sources that tsplay preserves. `flags` is null unless a drop-in overrides the command. */
  readonly kept: {
    readonly drop_ins: readonly { readonly name: string; readonly settings: Settings }[]
    readonly environment: readonly EnvironmentPart[]
    readonly flags: Settings | null
  }
  /** The paths of the service, environment and configuration files. */
  readonly sources: readonly string[]
  /** The command-line flags of the service. */
  readonly flags: Settings
  /** Custom unit lines that would be lost when tsplay replaces the unit. */
  readonly unit_lines: readonly string[]
  /** A masked digest of the data in registries.yaml. */
  readonly registries: Text
  readonly files: readonly string[]
}

/** The role of each known unit name. techno-tim's playbook and older k3s-ansible releases name the agent unit k3s-node. */
const roleOfUnit: Readonly<Record<string, 'server' | 'agent'>> = {
  k3s: 'server',
  'k3s-node': 'agent',
  'k3s-agent': 'agent',
}

function findServices({ files, values }: HostFiles) {
  const all = values('unit').flatMap((line) => {
    const [name = '', state, path = ''] = line.split(' ')
    const service = (path.startsWith('/etc/init.d/') ? readOpenRc : readUnit)(name, path, files)
    const role =
      (['server', 'agent'] as const).find((word) => service.words?.includes(word)) ?? roleOfUnit[name]
    return role === undefined ? [] : [{ ...service, name, path, role, state: state || null }]
  })
  const running = all.filter(({ state }) => state === 'active' || state === 'activating')
  // An interrupted adoption can leave both the old and the new unit. Sort the old one first.
  return running.length > 0 ? running : all.sort((a, b) => Number(a.ours) - Number(b.ours))
}

/** Returns the drop-ins of a config file in the order that k3s reads them. */
const dropInsOf = (main: string, { files }: HostFiles): string[] =>
  [...files.keys()].filter((path) => path.startsWith(`${main}.d/`)).sort()

/** Parses those of the files that exist. `settings` is undefined for an invalid file. */
const readConfigs = (paths: readonly string[], { files }: HostFiles) =>
  paths.filter((path) => files.has(path)).map((path) => ({ path, settings: readMapping(files.get(path)!) }))

function readMapping(text: string): Settings | undefined {
  try {
    const data = fromYaml(text) ?? {}
    return typeof data === 'object' && !Array.isArray(data) ? (data as Settings) : undefined
  } catch {
    // Discard the parser's error message: it could quote secrets from the file.
    return undefined
  }
}

export const registriesMask = (data: unknown): string =>
  maskOf(
    JSON.stringify(data, (_, value) =>
      value?.constructor === Object ? Object.entries(value).sort() : value,
    ),
  )

function keptSources(
  service: Service | undefined,
  keepsName: boolean,
  host: HostFiles,
): Installation['kept'] {
  const parts = keepsName ? (service?.environment ?? []).filter(({ fate }) => fate !== 'dropped') : []
  return {
    drop_ins: readConfigs(dropInsOf(defaultConfigFile, host), host).map(({ path, settings = {} }) => ({
      name: basename(path),
      settings: maskSecrets(settings),
    })),
    environment: parts.map(({ fate, values }) => ({
      fate,
      values: fate === 'kept' ? maskEnvironment(values) : {},
    })),
    flags: keepsName && service?.overridden ? maskSecrets(flagsOf(service.words ?? [])) : null,
  }
}

/** Parses the output of `installationScript`. */
export const readInstallation = (lines: readonly string[]): Installation =>
  installationOf(readHostFiles(lines))

/** Returns the service and its settings, without masks. */
export function sourcesOf(host: HostFiles) {
  const [service, second] = findServices(host)
  const environment = mergeEnvironment(service?.environment ?? [])
  const flags = flagsOf(service?.words ?? [])
  const configFile = environment.K3S_CONFIG_FILE || String(flags.config ?? defaultConfigFile)
  const configs = readConfigs([configFile, ...dropInsOf(configFile, host)], host)
  const effective = mergeSources({ environment, files: configs.map(({ settings }) => settings ?? {}), flags })
  return { service, second, flags, configFile, configs, effective }
}

export function installationOf(host: HostFiles): Installation {
  const { files, values } = host
  const { service, second, flags, configFile, configs, effective } = sourcesOf(host)
  // The name that tsplay keeps for the node is no setting of the user.
  const keptName = configs.find(({ path }) => basename(path) === registrationFile)?.settings?.['node-name']
  const settings = maskSecrets(
    Object.fromEntries(
      Object.entries(effective.settings).filter(
        ([name, value]) => name !== 'node-name' || value !== keptName,
      ),
    ),
  )

  const dataDir = String(settings['data-dir'] ?? defaultDataDir)
  const datastoreIn = (dir: string) => {
    const has = (part: string) => values('exists').includes(`${dir}/server/db/${part}`)
    return has('etcd/member') ? 'etcd' : has('state.db') ? 'sqlite' : null
  }
  // The default data directory may be a symlink to the configured one.
  const isDataDir = (dir: string) =>
    dir === dataDir || [dir, dataDir].every((each) => values('default').includes(each))
  const ca = files.get(`${dataDir}/server/tls/server-ca.crt`) || files.get(`${dataDir}/agent/server-ca.crt`)
  const unfinished = unfinishedOperations(values('exists'), { data: dataDir, config: configDir })
  const tokenFile = `${dataDir}/server/token`
  const keepsName = service?.name === (service?.role === 'server' ? 'k3s' : 'k3s-agent')
  const problems = [
    ...values('unreadable').map((path) => `${path} cannot be read without root`),
    ...(second?.state === 'active' ? [`${service!.name} and ${second.name} both run k3s`] : []),
    ...(service?.words === null ? [`${service.path} does not start k3s directly`] : []),
    ...(configFile.startsWith('/') ? [] : ['its configuration is not a file with an absolute path']),
    ...configs.filter((file) => !file.settings).map(({ path }) => `${path} is not a mapping in valid YAML`),
    ...(values('data').includes(dataDir) ? [] : [`the data directory ${dataDir} cannot be located`]),
  ]
  const text = (name: string): Text => listOf(settings[name]).join(',') || null
  const registries = readConfigs([`${configDir}/registries.yaml`], host)[0]?.settings
  const managed =
    (service?.ours ?? true) && files.get(defaultConfigFile)?.startsWith('# Written by tsplay') === true
  return {
    installed: /v\d+\.\d+\.\d+\S*/.exec(values('version')[0] ?? '')?.[0] ?? null,
    role: service?.role ?? null,
    unit: service?.name ?? null,
    service: service?.state ?? null,
    binary: values('binary')[0] ?? null,
    server: text('server'),
    node_ip: text('node-ip'),
    flannel_iface: text('flannel-iface'),
    managed,
    ...k3sHalfway(host, managed),
    prepared: values('exists').some((path) => /\/\.tsplay-(host|reset)$/.test(path)),
    ...(values('exists').includes(`${configDir}/.tsplay-restore`) && { restoring: true }),
    ...(unfinished.length > 0 && { unfinished }),
    ...unprovenFact(values('exists')),
    ...(service?.role === 'server' &&
      values('empty').includes(tokenFile) && {
        empty_token: { file: tokenFile, fatal: !settings.token && !settings['token-file'] },
      }),
    ...(service?.role === 'agent' &&
      Boolean(effective.settings.token) && { token_kind: parseToken(String(effective.settings.token)).kind }),
    ...(values('exists').includes(`${configDir}/tsplay-backup`) && { backup_timer: true }),
    ...(values('exists').includes(`${dataDir}/server/cred/encryption-config.json`) && {
      encryption_keys: true,
    }),
    problem: problems[0] ?? null,
    settings,
    environment: maskEnvironment(effective.environment),
    data_dir: dataDir,
    datastore:
      service?.role === 'server' && settings['datastore-endpoint'] ? 'external' : datastoreIn(dataDir),
    cluster: readIdentity(ca, files.get(`${configDir}/${formerCasFile}`)),
    node:
      nodeNameIn(files.get(`${dataDir}/agent/client-kubelet.crt`)) ??
      (ca && keptName ? String(keptName) : null),
    config_file: configFile,
    other_data: [...new Set(values('data'))].filter((dir) => !isDataDir(dir) && datastoreIn(dir) !== null),
    kept: keptSources(service, keepsName, host),
    sources: [...(service?.paths ?? []), ...configs.map(({ path }) => path)],
    flags: maskSecrets(flags),
    unit_lines: (service?.ownLines ?? [])
      .filter(({ path }) => !keepsName || path === service?.path)
      .map(({ line }) => (line.startsWith('Exec') ? `${line.split(/\s/)[0]} …` : line)),
    registries: registries && Object.keys(registries).length > 0 ? registriesMask(registries) : null,
    files: values('exists').flatMap((path) =>
      path.startsWith(`${configDir}/files/`) ? [basename(path)] : [],
    ),
  }
}
