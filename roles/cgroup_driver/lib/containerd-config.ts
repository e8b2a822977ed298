export interface ContainerdSettings {
  readonly driver: string
  /** The directories of the CNI plugins and of their configuration. */
  readonly binDir: string
  readonly confDir: string
  /** Empty: that of containerd. */
  readonly pauseImage: string
}

interface Setting {
  readonly table: string
  readonly key: string
  readonly value: string
}

const criPlugin =
  /^\s*["'](cri|io\.containerd\.grpc\.v1\.cri|io\.containerd\.cri\.v1\.(runtime|images))["']\s*$/

/** Packages of Docker turn off the plugin that kubelet needs. */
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

/** The configuration of containerd for a node. It is changed line by line, so that everything else stays as its owner wrote it. */
export function configureContainerd(present: string, wanted: ContainerdSettings): string {
  const config = present.trim() === '' ? 'version = 2\n' : enableCri(present)
  return settingsFor(config, wanted).reduce(setIn, config)
}

function settingsFor(config: string, { driver, binDir, confDir, pauseImage }: ContainerdSettings): Setting[] {
  const isVersion3 = /^[ \t]*version *= *[34]/m.test(config)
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

function setIn(config: string, { table, key, value }: Setting): string {
  const line = `${key} = ${value}`
  // The head of a table in either kind of quotes.
  const head = `^[ \\t]*[[]${table.replace(/\./g, '\\.').replace(/["']/g, '["\']')}\\][ \\t]*`
  const rest = '(?:(?![ \\t]*\\[)[^\\n]*\\n)*?[ \\t]*'
  const present = new RegExp(`(${head}\\n${rest})${key}[ \\t]*=[^\\n]*`, 'm')
  if (present.test(config))
    return key === 'runtime_type' ? config : config.replace(present, (_, before: string) => before + line)
  const heading = new RegExp(`${head}$`, 'm')
  if (heading.test(config)) return config.replace(heading, (found) => `${found}\n  ${line}`)
  return `${config.trimEnd()}\n\n[${table}]\n  ${line}\n`
}
