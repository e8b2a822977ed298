export interface ContainerdSettings {
  readonly driver: string
  /** The directories of the CNI plugins and of their configuration. */
  readonly binDir: string
  readonly confDir: string
  /** The sandbox image. An empty string keeps containerd's current image. */
  readonly pauseImage: string
  /** The registry settings. If undefined, the existing ones are kept. */
  readonly registries?: Registries | undefined
}

export interface Registries {
  /** The directory with a hosts.toml for each registry; null if there is none. */
  readonly dir: string | null
  /** The fields of `auth`, by host. */
  readonly logins: Readonly<Record<string, Readonly<Record<string, string>>>>
}

interface Setting {
  readonly table: string
  readonly key: string
  readonly value: string
}

const criPlugin =
  /^\s*["'](cri|io\.containerd\.grpc\.v1\.cri|io\.containerd\.cri\.v1\.(runtime|images))["']\s*$/

/** Removes the CRI plugin from `disabled_plugins`. Docker's packages disable it, but the kubelet needs it. */
const enableCri = (config: string): string =>
  config.replace(
    /^([ \t]*disabled_plugins[ \t]*=[ \t]*\[)([^\]]*)/m,
    (_, head: string, list: string) =>
      head +
      list
        .split(',')
        .filter((item) => !criPlugin.test(item))
        .join(','),
  )

/** Converts a file without a version (implicitly 1) to version 2. Throws if it names plugins, as their names differ in 2. */
function withVersion(config: string): string {
  if (/^[ \t]*version *= *[234]/m.test(config)) return config
  const settings = config.replace(/^[ \t]*#.*$/gm, '')
  if (/^[ \t]*(version *=|\[*plugins\b|\w+_plugins *= *\[\s*[^\s\]])/m.test(settings))
    throw new Error(
      '/etc/containerd/config.toml has the format of version 1: move the file away, or convert it with containerd config migrate',
    )
  return `version = 2\n${config.trim() === '' ? '' : config}`
}

/** Returns containerd's config.toml with the wanted settings. Edits single lines to preserve the rest of the file. */
export function configureContainerd(currentConfig: string, wanted: ContainerdSettings): string {
  const base = withVersion(enableCri(currentConfig))
  const { registries } = wanted
  const config = settingsFor(base, wanted).reduce(setIn, registries ? base.replace(loginBlock, '') : base)
  return registries ? withRegistries(config, registries) : config
}

const hasVersion3 = (config: string): boolean => /^[ \t]*version *= *[34]/m.test(config)

const loginBlock = /\n# Logins of the inventory\n.*?# End of the logins\n/s

function withRegistries(currentConfig: string, { dir, logins }: Registries): string {
  const plugin = hasVersion3(currentConfig) ? "'io.containerd.cri.v1.images'" : '"io.containerd.grpc.v1.cri"'
  const table = `plugins.${plugin}.registry`
  const path = /^["']?([^"']*)/.exec(entryPattern(table, 'config_path').exec(currentConfig)?.[2] ?? '')![1]!
  const hasTables = /^[ \t]*\[[^#\n]*\.registry\.(mirrors|configs)\.["'\w]/m.test(currentConfig)
  if (dir !== null && (hasTables || ![dir, '', `${dir}:/etc/docker/certs.d`].includes(path)))
    throw new Error(
      '/etc/containerd/config.toml has its own settings of registries: move them to registries_config_yaml, or remove that variable',
    )
  const config =
    dir === null ? currentConfig : setIn(currentConfig, { table, key: 'config_path', value: `"${dir}"` })
  const lines = Object.entries(logins).flatMap(([host, fields]) => [
    `[${table}.configs.${JSON.stringify(host)}.auth]\n`,
    ...Object.entries(fields).map(([name, value]) => `  ${name} = ${JSON.stringify(value)}\n`),
  ])
  return lines.length === 0
    ? config
    : `${config}\n# Logins of the inventory\n${lines.join('')}# End of the logins\n`
}

function settingsFor(config: string, { driver, binDir, confDir, pauseImage }: ContainerdSettings): Setting[] {
  const isVersion3 = hasVersion3(config)
  const cri = isVersion3 ? "plugins.'io.containerd.cri.v1.runtime'" : 'plugins."io.containerd.grpc.v1.cri"'
  const runc = `${cri}.containerd.runtimes.runc`
  const cni = `${cri}.cni`
  const hasBinDirs = /^[ \t]*bin_dirs[ \t]*=/m.test(config)
  const image = isVersion3
    ? { table: "plugins.'io.containerd.cri.v1.images'.pinned_images", key: 'sandbox' }
    : { table: cri, key: 'sandbox_image' }
  return [
    { table: runc, key: 'runtime_type', value: '"io.containerd.runc.v2"' },
    { table: `${runc}.options`, key: 'SystemdCgroup', value: String(driver === 'systemd') },
    hasBinDirs
      ? { table: cni, key: 'bin_dirs', value: `["${binDir}"]` }
      : { table: cni, key: 'bin_dir', value: `"${binDir}"` },
    { table: cni, key: 'conf_dir', value: `"${confDir}"` },
    ...(pauseImage === '' ? [] : [{ ...image, value: `"${pauseImage}"` }]),
  ]
}

/** Returns a pattern that matches a TOML table header with single or double quotes. */
const headingOf = (table: string): string =>
  `^[ \\t]*[[]${table.replace(/\./g, '\\.').replace(/["']/g, '["\']')}\\][ \\t]*`

/** Returns a pattern that captures the text from a table's header up to a key, and the key's value. */
const entryPattern = (table: string, key: string): RegExp =>
  new RegExp(
    `(${headingOf(table)}\\n(?:(?![ \\t]*\\[)[^\\n]*\\n)*?[ \\t]*)${key}[ \\t]*=[ \\t]*([^\\n]*)`,
    'm',
  )

function setIn(config: string, { table, key, value }: Setting): string {
  const line = `${key} = ${value}`
  const entry = entryPattern(table, key)
  if (entry.test(config))
    return key === 'runtime_type' ? config : config.replace(entry, (_, before: string) => before + line)
  const heading = new RegExp(`${headingOf(table)}$`, 'm')
  if (heading.test(config)) return config.replace(heading, (found) => `${found}\n  ${line}`)
  return `${config.trimEnd()}\n\n[${table}]\n  ${line}\n`
}
