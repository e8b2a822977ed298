import { joinWords, type Problem, wrongSetting } from 'tsplay/kit'

/** The user's command that copies each scheduled backup. Each field becomes a file on the server. */
export interface BackupCommand {
  readonly command: string
  /** A script that exports the credentials. */
  readonly credentials: string
  readonly timeout: number
}

export function credentialProblems(credentials: unknown): Problem[] {
  const isValid = Object.entries(credentials ?? {}).every(
    ([name, value]) => /^[A-Za-z_]\w*$/.test(name) && ['string', 'number'].includes(typeof value),
  )
  const cause = "'cluster_backup_credentials' must map names of environment variables to text"
  return isValid
    ? []
    : [
        wrongSetting(
          'cluster_backup_credentials',
          cause,
          'Use only letters, digits and _ in the names, and quote the values',
        ),
      ]
}

export const timeoutProblems = (seconds: unknown): Problem[] =>
  Number(seconds ?? 1) > 0
    ? []
    : [
        wrongSetting(
          'cluster_backup_command_timeout',
          "'cluster_backup_command_timeout' must be more than 0",
          'Set a number of seconds',
        ),
      ]

export const commandWithEtcd = (): Problem =>
  wrongSetting(
    'cluster_backup_command',
    "'cluster_backup_command' cannot run after the snapshots that k3s takes of etcd",
    'Remove it, and let k3s upload them, with etcd-s3 in server_config_yaml',
  )

/** Returns null without a command. @throws if a computed setting is invalid */
export function backupCommand(
  text: string | null | undefined,
  credentials: object | null | undefined,
  timeout: unknown,
): BackupCommand | null {
  if (!text) return null
  const [problem] = [...credentialProblems(credentials), ...timeoutProblems(timeout)]
  if (problem) throw new Error(problem.cause)
  const lines = Object.entries(credentials ?? {}).map(
    ([name, value]) => `export ${name}=${joinWords([String(value)])}\n`,
  )
  return { command: text, credentials: lines.join(''), timeout: Number(timeout ?? 1800) }
}
