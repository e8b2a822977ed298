import { ModuleFailure } from 'tsplay'
import {
  isTomlTable,
  parseToml,
  refusal,
  type TomlTable,
  type TomlValue,
  tomlValue,
  versionCompare,
} from 'tsplay/kit'
import { isSameData, lineBreakOf, openTable, removeItems, setValue, valueAt } from './toml-edit.js'

export interface ContainerdSettings {
  readonly driver: string
  /** The directories of the CNI plugins and of their configuration. */
  readonly binDir: string
  readonly confDir: string
  /** The sandbox image. An empty string keeps containerd's current image. */
  readonly pauseImage: string
  /** The version of containerd, if it is known. */
  readonly version?: string | undefined
  /** The registry settings. If undefined, the existing ones are kept. */
  readonly registries?: Registries | undefined
}

export interface Registries {
  /** The directory with a hosts.toml for each registry; null if there is none. */
  readonly dir: string | null
  /** The fields of `auth`, by host. */
  readonly logins: Readonly<Record<string, Readonly<Record<string, string>>>>
}

type Setting = readonly [table: string, key: string, value: TomlValue]

const file = '/etc/containerd/config.toml'

/** The names of the CRI plugin. Docker's packages disable it, but the kubelet needs it. */
const criPlugins = [
  'cri',
  'io.containerd.grpc.v1.cri',
  'io.containerd.cri.v1.runtime',
  'io.containerd.cri.v1.images',
]

const loginBlock = /\r?\n# Logins of the inventory\r?\n.*?# End of the logins\r?\n/s

function readConfig(config: string): TomlTable {
  try {
    return parseToml(config)
  } catch (error) {
    throw new ModuleFailure(
      refusal(`${file} is not valid TOML (${(error as Error).message}): correct it, or move it away`),
    ).coded('host-file')
  }
}

const isEmpty = (value: TomlValue | undefined): boolean => Object.keys(value ?? {}).length === 0

/** Converts a file without a version (implicitly 1) to version 2. Throws if it names plugins, as their names differ in 2. */
function withVersion(config: string): string {
  const { version, plugins, disabled_plugins: disabled, required_plugins: required } = parseToml(config)
  if (version === 2n || version === 3n || version === 4n) return config
  if (version === undefined && [plugins, disabled, required].every(isEmpty))
    return setValue(config, '', 'version', 2n)
  throw new ModuleFailure(
    refusal(
      `${file} has the format of version ${version ?? 1}, not 2, 3 or 4: move the file away, or convert it with containerd config migrate`,
    ),
  ).coded('host-file')
}

/** Returns the tables of the CRI plugin, which version 3 has split in two. */
function criTables(data: TomlTable) {
  const single = 'plugins."io.containerd.grpc.v1.cri"'
  return data.version === 2n
    ? { runtime: single, images: single }
    : { runtime: "plugins.'io.containerd.cri.v1.runtime'", images: "plugins.'io.containerd.cri.v1.images'" }
}

/**
 * containerd 2.1 has added `bin_dirs`, and 2.4 ignores `bin_dir`, except in a file of version 2. The releases between them
 * refuse a file with both. A working `bin_dir` stays, because a change restarts containerd.
 */
function pluginDirSettings(data: TomlTable, cni: string, binDir: string, version: string): Setting[] {
  const hasSingle = Boolean(valueAt(data, `${cni}.bin_dir`))
  const needsList = data.version !== 2n && versionCompare(version, hasSingle ? '2.4.0' : '2.1.0') >= 0
  if (!needsList && valueAt(data, `${cni}.bin_dirs`) === undefined) return [[cni, 'bin_dir', binDir]]
  return [[cni, 'bin_dirs', [binDir]], ...(needsList && hasSingle ? [[cni, 'bin_dir', ''] as const] : [])]
}

function settingsFor(
  data: TomlTable,
  { driver, binDir, confDir, pauseImage, version = '0' }: ContainerdSettings,
): Setting[] {
  const { runtime, images } = criTables(data)
  const runc = `${runtime}.containerd.runtimes.runc`
  const cni = `${runtime}.cni`
  const image: Setting =
    data.version === 2n
      ? [images, 'sandbox_image', pauseImage]
      : [`${images}.pinned_images`, 'sandbox', pauseImage]
  return [
    [runc, 'runtime_type', valueAt(data, `${runc}.runtime_type`) ?? 'io.containerd.runc.v2'],
    [`${runc}.options`, 'SystemdCgroup', driver === 'systemd'],
    ...pluginDirSettings(data, cni, binDir, version),
    [cni, 'conf_dir', confDir],
    ...(pauseImage === '' ? [] : [image]),
  ]
}

function withRegistries(currentConfig: string, { dir, logins }: Registries): string {
  if (dir === null) return currentConfig
  const data = parseToml(currentConfig)
  const table = `${criTables(data).images}.registry`
  const [path = '', ...tables] = ['config_path', 'mirrors', 'configs'].map((key) =>
    valueAt(data, `${table}.${key}`),
  )
  if (!tables.every(isEmpty) || ![dir, '', `${dir}:/etc/docker/certs.d`].includes(String(path)))
    throw new ModuleFailure(
      refusal(
        `${file} has its own settings of registries: move them to registries_config_yaml, or remove that variable`,
      ),
    ).coded('host-file')
  const config = setValue(currentConfig, table, 'config_path', dir)
  const lines = Object.entries(logins).flatMap(([host, fields]) => [
    `[${table}.configs.${tomlValue(host)}.auth]`,
    ...Object.entries(fields).map(([name, value]) => `  ${name} = ${tomlValue(value)}`),
  ])
  if (lines.length === 0) return config
  const opened = openTable(config, `${table}.configs`)
  return [opened, '# Logins of the inventory', ...lines, '# End of the logins', ''].join(lineBreakOf(config))
}

/** Returns containerd's config.toml with the wanted settings. The rest of the text stays, and so does a file that already has them. */
export function configureContainerd(currentConfig: string, wanted: ContainerdSettings): string {
  const current = readConfig(currentConfig)
  const { registries } = wanted
  const byteOrderMark = currentConfig.startsWith('\uFEFF') ? '\uFEFF' : ''
  const text = currentConfig.slice(byteOrderMark.length)
  const own = registries ? text.replace(loginBlock, '') : text
  const base = withVersion(removeItems(own, 'disabled_plugins', criPlugins))
  const edited = settingsFor(parseToml(base), wanted).reduce(
    (config, each) => setValue(config, ...each),
    base,
  )
  const config = registries ? withRegistries(edited, registries) : edited
  return isSameData(parseToml(config), current) ? currentConfig : byteOrderMark + config
}

/** Returns the values of the keys with one of the names, at any depth. */
function valuesNamed(value: TomlValue, names: readonly string[]): TomlValue[] {
  if (!isTomlTable(value)) return []
  return Object.entries(value).flatMap(([key, each]) =>
    names.includes(key) ? [each] : valuesNamed(each, names),
  )
}

/** Returns the sandbox image of a config.toml of any version, if it sets one. */
export const pauseImageOf = (config: string): string | undefined =>
  valuesNamed(readConfig(config), ['sandbox', 'sandbox_image']).find(
    (image): image is string => typeof image === 'string' && image !== '',
  )

/** Whether a config.toml has the credentials of a registry. */
export const hasLogins = (config: string): boolean =>
  !valuesNamed(readConfig(config), ['auth', 'auths']).every(isEmpty)
