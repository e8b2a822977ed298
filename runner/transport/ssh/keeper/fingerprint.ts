import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Route } from '../route.js'

/** Whether the keeper can handle a route. It never receives passwords, and lacks the environment and tty for a ProxyCommand. */
export function canKeep({ settings, via }: Route): boolean {
  return settings.password === undefined && settings.proxyCommand === undefined && (!via || canKeep(via))
}

/** Makes all paths absolute, because the keeper has a different working directory. */
export function withAbsolutePaths({ settings, via }: Route): Route {
  const all = (paths: readonly string[]): string[] => paths.map((path) => resolve(path))
  return {
    settings: {
      ...settings,
      identities: settings.identities.map((identity) => ({ ...identity, file: resolve(identity.file) })),
      certificates: all(settings.certificates),
      knownHostsFiles: all(settings.knownHostsFiles),
      globalKnownHostsFiles: all(settings.globalKnownHostsFiles),
      revokedHostKeys: settings.revokedHostKeys && resolve(settings.revokedHostKeys),
      agent: settings.agent && resolve(settings.agent),
      forwardAgent: settings.forwardAgent && resolve(settings.forwardAgent),
    },
    via: via && withAbsolutePaths(via),
  }
}

/** Returns a string that changes whenever a setting, key file or known_hosts file of the login changes. */
export function fingerprint({ settings, via }: Route): string {
  const files = [
    ...settings.identities.flatMap(({ file }) => [file, `${file}.pub`, `${file}-cert.pub`]),
    ...settings.certificates,
    ...settings.knownHostsFiles,
    ...settings.globalKnownHostsFiles,
    ...(settings.revokedHostKeys ? [settings.revokedHostKeys] : []),
  ]
  return (
    JSON.stringify([{ ...settings, connectTimeoutMs: 0 }, files.map(fileVersion)]) +
    (via ? fingerprint(via) : '')
  )
}

function fileVersion(path: string): string {
  try {
    const file = statSync(path, { bigint: true })
    return file.isFile() ? `${file.dev} ${file.ino} ${file.size} ${file.ctimeNs}` : 'no regular file'
  } catch {
    return 'unreadable'
  }
}
