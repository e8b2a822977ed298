import type { Diagnostic } from '../../errors.js'
import type { AnsibleSettings } from './ansible-settings.js'

type Values = Readonly<Record<string, unknown>>

/** The options that need `--on kubernetes`. */
export const kubernetesOptions = [
  'shards',
  'image',
  'kube-context',
  'namespace',
  'job-patch',
  'send',
  'print-manifests',
]

const incompatibleOptions: Readonly<Record<string, string>> = {
  shard: 'the Job runs all shards',
  resume: 'pods keep no record of their tasks; use --limit @failed',
  step: 'pods cannot ask questions',
}

/** The options that point to a key or password file. */
const secretFiles = [
  'private-key',
  'connection-password-file',
  'become-password-file',
  'vault-password-file',
  'vault-id',
]

const maxShards = 1000

/** Validates the options for `--on kubernetes`. @param given the options from the command line */
export function kubernetesProblems(given: Values, ansible: AnsibleSettings): Diagnostic[] {
  const problem = (message: string, hint?: string): Diagnostic => ({ code: 'option', message, hint })
  const has = (name: string): boolean => given[name] !== undefined
  if (!has('on'))
    return kubernetesOptions.filter(has).map((name) => problem(`--${name} requires --on kubernetes`))
  return [
    ...(has('shards') ? [] : [problem('--on kubernetes requires --shards N')]),
    ...(Number(given.shards) > maxShards ? [problem(`--shards must be at most ${maxShards}`)] : []),
    ...(given.image
      ? []
      : [problem('--on kubernetes requires --image IMAGE', 'build it with the Containerfile of tsplay')]),
    ...Object.entries(incompatibleOptions)
      .filter(([name]) => has(name))
      .map(([name, why]) => problem(`--${name} cannot be used with --on kubernetes: ${why}`)),
    ...secretFiles
      .filter((name) => !has(name) && ansible.options[name] !== undefined)
      .map((name) =>
        problem(
          `${ansible.origins?.[name]} names a key or password, but only those of the command line are sent to a cluster`,
          `name it with --${name}`,
        ),
      ),
  ]
}
