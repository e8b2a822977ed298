import { filesInTar } from '../../backup/tar.js'
import type { Settings } from '../../cluster/types.js'
import { disabledNames } from '../../ownership/k3s/components.js'
import { installationOf } from '../../ownership/k3s/read.js'
import { defaultConfigFile } from '../../ownership/k3s/script.js'
import { listOf } from '../../ownership/k3s/settings.js'
import { settingChanges, showValue } from '../installation-changes.js'

/** Returns the settings in the config-HOST.tar of a backup, with secrets masked. Undefined if it lacks the service or its file. */
export function savedSettings(archive: Buffer): Settings | undefined {
  const entries = [...filesInTar(archive)].filter(
    ([name]) => !/\/config\.yaml\.d\/(?!.*\.ya?ml$)/i.test(name),
  )
  const files = new Map(entries.map(([name, text]) => [`/${name}`, text]))
  const units = [...files.keys()].filter((path) => /\/(k3s\.service|init\.d\/k3s)$/.test(path))
  const saved = installationOf({
    files,
    values: (key) => (key === 'unit' ? units.map((path) => `k3s inactive ${path}`) : []),
  })
  return saved.role === 'server' && saved.config_file === defaultConfigFile ? saved.settings : undefined
}

/** The restore sets these itself, or they belong to the machine. */
const isIgnored = (name: string): boolean =>
  /^(server|cluster-init|(agent-)?token(-file)?|secrets-encryption|node-.*|flannel-iface)$/.test(name)

/** The first name of the certificate is the address of the API, which new servers change. */
const otherNames = (names: unknown): string => listOf(names).slice(1).join()

/** Compares the settings of a server with those of a backup. `dropped` lists the components that only the server disables. */
export function compareWithBackup(
  saved: Settings,
  present: Settings,
): { differences: string[]; dropped: string[] } {
  const changes = settingChanges({ settings: saved, environment: {} }, { settings: present, environment: {} })
  return {
    differences: changes
      .filter(({ name }) => !isIgnored(name))
      .filter(({ name, before, after }) => name !== 'tls-san' || otherNames(before) !== otherNames(after))
      .map(({ name, before, after }) => `${name} is ${showValue(after)}, but was ${showValue(before)}`),
    dropped: disabledNames(present.disable).filter((name) => !disabledNames(saved.disable).includes(name)),
  }
}
