import { fromYaml } from 'tsplay/kit'
import { readFlags } from 'tsplay/roles/k3s_cluster/lib/flags.js'
import type { ServerConfig } from './matching-settings.js'

/** Files of a server that runs; one that it does not have is empty. */
export interface ServerFiles {
  readonly config: string
  /** Its unit of systemd. */
  readonly unit: string
  /** Its script of OpenRC. */
  readonly script: string
}

/** The command line that starts k3s. */
function commandLine({ unit, script }: ServerFiles): string {
  const [, words] =
    /^ExecStart=((?:\\\n|.)*)/m.exec(unit) ?? /^command_args="((?:[^"\\]|\\.)*)"/ms.exec(script) ?? []
  return (words ?? '').replace(/\\([\n"\\$`])/g, (_, escaped) => (escaped === '\n' ? ' ' : escaped))
}

/** The effective settings of a server: arguments win over config.yaml, lists as a whole. */
export const runningConfig = (files: ServerFiles): ServerConfig => ({
  ...(fromYaml(files.config) as ServerConfig | null),
  ...readFlags(commandLine(files)),
})
