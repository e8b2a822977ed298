import type { ConfigLine } from '../../transport.js'
import type { ConfigFiles } from './files.js'

/** The resolved ssh_config of one host: the arguments of each keyword. identityfile and certificatefile accumulate. */
export type Values = ReadonlyMap<string, readonly string[]>

/** The inputs and callbacks for evaluating ssh_config. */
export interface ConfigContext {
  readonly files: ConfigFiles
  readonly home: string
  readonly login: string
  /** Runs a `Match exec` command and returns whether it succeeded, or undefined if it could not be run. */
  readonly matchExec: (command: string) => boolean | undefined
  /** Reports a warning. The callback is responsible for suppressing duplicates. */
  readonly warn: (text: string) => void
}

/** The state of evaluating ssh_config for one host. */
export interface Evaluation {
  readonly context: ConfigContext
  readonly alias: string
  readonly values: Map<string, readonly string[]>
  /** The first line of each keyword that tsplay does not support. */
  readonly missed: Map<string, ConfigLine>
  /** The name matched against `Host` patterns: the alias, or the HostName in the final pass. */
  host: string
  final: boolean
  wantsFinal: boolean
}

/** Returns the HostName with `%h` and `%%` expanded, or the alias if it is unset. As in ssh, it is lowercased, except for the zone of an IPv6 address. */
export function hostNameOf({ values, alias }: { readonly values: Values; readonly alias: string }): string {
  const name = values.get('hostname')?.[0] ?? '%h'
  return name
    .replace(/%([h%])/g, (_, token) => (token === 'h' ? alias : '%'))
    .replace(/^[^%]*/, (host) => host.toLowerCase())
}
