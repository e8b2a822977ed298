import type { Scope } from '../../expression/compiled.js'
import type { DefaultedName } from '../../expression/jinja/defaults.js'
import type { Batch, Run } from '../context.js'

/** The inputs for computing the defaults. */
export interface Sources {
  readonly run: Run
  readonly batch: Batch
  readonly host: string
  /** The task's scope, without its `remote_user`. */
  readonly scope: Scope
  /** Evaluates the task's `remote_user` keyword. */
  remoteUser(): unknown
}

/** Looks up a connection variable under both of its names, `ansible_NAME` and `ansible_ssh_NAME`. */
const connectionVariable = ({ scope }: Sources, name: string): unknown =>
  (scope.lookup(`ansible_${name}`) ?? scope.lookup(`ansible_ssh_${name}`))?.value

const host = (sources: Sources): unknown => connectionVariable(sources, 'host') ?? sources.host

const user = (sources: Sources): unknown =>
  connectionVariable(sources, 'user') ?? sources.remoteUser() ?? sources.run.options.connection.user

const keyFile = (sources: Sources): unknown =>
  connectionVariable(sources, 'private_key_file') ?? sources.run.options.connection.privateKey

function port(sources: Sources): unknown {
  const { port: configured } = sources.run.options.connection
  return connectionVariable(sources, 'port') ?? (configured === undefined ? undefined : Number(configured))
}

/** Ansible's default values for variables that are not set. */
export const ansibleDefaults: Readonly<Record<DefaultedName, (sources: Sources) => unknown>> = {
  ansible_host: host,
  ansible_ssh_host: host,
  ansible_user: user,
  ansible_ssh_user: user,
  ansible_port: port,
  ansible_ssh_port: port,
  ansible_private_key_file: keyFile,
  ansible_ssh_private_key_file: keyFile,
  ansible_timeout: ({ run }) => (run.options.connection.connectTimeoutMs ?? 10_000) / 1000,
  ansible_shell_executable: ({ run }) => run.options.settings?.executable ?? '/bin/sh',
  ansible_managed: ({ run }) => run.options.settings?.managed,
  ansible_config_file: ({ run }) => run.options.settings?.path ?? null,
  role_names: ({ batch }) => batch.play.roleNames.named,
}
