import { hostPath } from '../core/files.js'
import { parseArguments, setValue, type Values } from './arguments.js'
import { fileArguments, withoutUnknown } from './files.js'
import type { Command } from './usage.js'

/** The settings of one invocation, merged from files, environment and flags. */
export interface Config {
  str(name: string): string | undefined
  bool(name: string): boolean
  int(name: string, fallback: number): number
  list(name: string): string[]
  /** Whether any source set the value. */
  has(name: string): boolean
  /** The positional arguments. */
  rest: string[]
}

/**
 * How a command uses config.yaml. `known` skips unknown keys (server, etcd-snapshot), `all` treats them as errors (agent),
 * and `nothing` does not read the file (all other commands).
 */
export type ConfigFileMode = 'known' | 'all' | 'nothing'

function createConfig(values: Values, rest: string[]): Config {
  const last = (name: string): string | undefined => values.get(name)?.at(-1)
  return {
    str: (name) => (last(name) === '' ? undefined : last(name)),
    bool: (name) => /^(true|1|t)$/i.test(last(name) ?? 'false'),
    int: (name, fallback) => Number(last(name) ?? fallback),
    list: (name) =>
      (values.get(name) ?? []).flatMap((value) => value.split(',')).filter((value) => value !== ''),
    has: (name) => values.has(name),
    rest,
  }
}

/** Merges the sources. Command-line flags override the file, and the environment supplies values that neither sets. */
export function buildConfig(
  command: Command,
  fromFile: readonly string[],
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
): Config {
  const { values, rest } = parseArguments(command, [...fromFile, ...argv])
  for (const flag of command.flags) {
    const value = flag.env === undefined ? undefined : env[flag.env]
    if (value === undefined || value === '' || values.has(flag.name)) continue
    for (const part of flag.kind === 'list' ? value.split(',') : [value]) setValue(values, flag, part)
  }
  return createConfig(values, rest)
}

function configFile(argv: readonly string[]): string {
  const at = argv.findIndex((word) => /^(--config|-c)(=|$)/.test(word))
  const given = argv[at]?.split(/=(.*)/s)[1] ?? argv[at + 1]
  return (
    process.env.K3S_CONFIG_FILE || (at < 0 ? undefined : given) || hostPath('/etc/rancher/k3s/config.yaml')
  )
}

/** Loads the configuration for one invocation of k3s. */
export async function loadConfig(
  command: Command,
  argv: readonly string[],
  fileMode: ConfigFileMode = 'nothing',
): Promise<Config> {
  // Report command-line errors before reading the file.
  parseArguments(command, argv)
  const all = fileMode === 'nothing' ? [] : await fileArguments(configFile(argv))
  const fromFile = fileMode === 'known' ? withoutUnknown(command.flags, all) : all
  return buildConfig(command, fromFile, argv, process.env)
}
