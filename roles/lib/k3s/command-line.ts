import { defaultDataDir } from '../ownership/k3s/script.js'

/** The paths and port of a k3s installation. */
export interface Installation {
  /** The path of the k3s binary. */
  readonly binary: string
  readonly dataDir: string
  /** `https-listen-port` */
  readonly port: number
}

const defaultPort = 6443

/** The flags that each command accepts: `data` for --data-dir, `server` for --server. */
const flagsByCommand: Readonly<Record<string, readonly ('data' | 'server')[]>> = {
  server: ['data'],
  agent: ['data'],
  'etcd-snapshot delete': ['data', 'server'],
  'etcd-snapshot ls': ['data', 'server'],
  'etcd-snapshot prune': ['data', 'server'],
  'etcd-snapshot save': ['data', 'server'],
  'secrets-encrypt disable': ['data', 'server'],
  'secrets-encrypt enable': ['data', 'server'],
  'secrets-encrypt prepare': ['data', 'server'],
  'secrets-encrypt reencrypt': ['data', 'server'],
  'secrets-encrypt rotate': ['data', 'server'],
  'secrets-encrypt rotate-keys': ['data', 'server'],
  'secrets-encrypt status': ['data', 'server'],
  'certificate check': ['data'],
  'certificate rotate': ['data'],
  'certificate rotate-ca': ['data', 'server'],
  'token create': ['data'],
  'token delete': ['data'],
  'token generate': ['data'],
  'token list': ['data'],
  'token rotate': ['data', 'server'],
}

/** Snapshots taken by tsplay stay local and uncompressed, regardless of the settings for scheduled snapshots. */
const forcedFlags: Readonly<Record<string, readonly string[]>> = {
  'etcd-snapshot save': ['--etcd-s3=false', '--etcd-snapshot-compress=false'],
}

/** Returns the known k3s command that `words` starts with, if any. */
export const commandOf = (words: readonly string[]): string | undefined =>
  [words.slice(0, 2).join(' '), words[0] ?? ''].find((name) => Object.hasOwn(flagsByCommand, name))

/**
 * Builds the argv for a k3s command. Most commands ignore config.yaml, so a non-default data directory or port must be
 * passed as a flag.
 * @param words the command and its own flags: `['etcd-snapshot', 'save', '--name', 'x']`
 * @throws RangeError if the command is unknown
 */
export function k3sWords({ binary, dataDir, port }: Installation, words: readonly string[]): string[] {
  const name = commandOf(words)
  if (name === undefined) throw new RangeError(`k3s has no command '${words.slice(0, 2).join(' ')}'`)
  const acceptedFlags = flagsByCommand[name]!
  const length = name.split(' ').length
  return [
    binary,
    ...words.slice(0, length),
    ...(acceptedFlags.includes('data') && dataDir !== defaultDataDir ? ['--data-dir', dataDir] : []),
    // Use -s, the only spelling of this flag that all releases accept.
    ...(acceptedFlags.includes('server') && port !== defaultPort ? ['-s', `https://127.0.0.1:${port}`] : []),
    ...(forcedFlags[name] ?? []),
    ...words.slice(length),
  ]
}
