import { readInstallation } from '../../../../roles/lib/ownership/k3s/read.js'

export const unitPath = '/etc/systemd/system/k3s.service'
export const configPath = '/etc/rancher/k3s/config.yaml'
export const dataDir = '/var/lib/rancher/k3s'

/** Parses simulated probe output for a host with these files and active services. `more` adds output lines. */
export const installation = (files: Readonly<Record<string, string>>, ...more: string[]) =>
  readInstallation([
    ...Object.entries(files).flatMap(([path, text]) => {
      const unit = /\/(?:system|init\.d)\/(k3s[\w-]*)(?:\.service)?$/.exec(path)?.[1]
      const lines = text.replace(/\n$/, '').split('\n')
      return [
        ...(unit ? [`unit ${unit} active ${path}`] : []),
        `file ${path}`,
        ...lines.map((line) => `|${line}`),
      ]
    }),
    `data ${dataDir}`,
    ...more,
  ])

/** Builds a unit in the format of the k3s install script, with one quoted argument per line. */
export const installerUnit = (command: string, words: readonly string[] = [], name = 'k3s'): string =>
  [
    '[Service]',
    'Type=notify',
    'EnvironmentFile=-/etc/default/%N',
    'EnvironmentFile=-/etc/sysconfig/%N',
    `EnvironmentFile=-/etc/systemd/system/${name}.service.env`,
    'ExecStartPre=-/sbin/modprobe overlay',
    'ExecStart=/usr/local/bin/k3s \\',
    `    ${command} \\`,
    ...words.map((word) => `\t'${word}' \\`),
    '\n',
  ].join('\n')

/** The files of a server that tsplay has configured. */
export const tsplayFiles = (config = '', args = '') => ({
  [unitPath]: installerUnit('server').replace(
    /ExecStart=.*/s,
    `ExecStart=/usr/local/bin/k3s server${args}\n`,
  ),
  [configPath]: `# Written by tsplay from the inventory.\n${config}`,
})

/** Builds a PEM file with one fake certificate per name. The tests only compare their digests. */
export const pem = (...names: string[]): string =>
  names
    .map(
      (name) =>
        `-----BEGIN CERTIFICATE-----\n${Buffer.from(name).toString('base64')}\n-----END CERTIFICATE-----\n`,
    )
    .join('')
