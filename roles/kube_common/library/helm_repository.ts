import { type Change, defineModule, ModuleFailure, z } from 'tsplay'
import {
  bool,
  creation,
  deletion,
  joinWords,
  name,
  outputText,
  reveal,
  secretLine,
  shellScript,
  withoutEffect,
} from 'tsplay/kit'
import { findHelm, helmAliases, helmBinary, runHelm } from 'tsplay/roles/lib/kubernetes/helm-client.js'

const args = z
  .strictObject({
    name: name
      .refine((v) => /^[A-Za-z0-9][A-Za-z0-9_.-]*$/.test(v), 'is not the name of a repository')
      .describe('Name of the repository.'),
    repo_url: name
      .refine((v) => URL.canParse(v), 'must be a URL')
      .optional()
      .describe('URL of the repository.'),
    repo_username: name
      .refine((v) => !v.startsWith('-'), 'must not begin with a dash')
      .optional()
      .describe('User name of the repository.'),
    repo_password: secretLine.optional().describe('Password of the repository.'),
    repo_state: z
      .enum(['present', 'absent'])
      .default('present')
      .describe('`present` adds or changes it, `absent` removes it.'),
    force_update: bool
      .default(false)
      .describe(
        'Add the repository again in every run: this replaces its URL and settings, and updates its index.',
      ),
    pass_credentials: bool.default(false).describe('Also send the password to other servers.'),
    insecure_skip_tls_verify: bool.default(false).describe('Do not verify the TLS certificate.'),
    binary_path: helmBinary,
    ...withoutEffect('kubeconfig', 'context', 'host', 'api_key', 'ca_cert', 'validate_certs'),
  })
  .superRefine((value, context) => {
    if (reveal(value.repo_password ?? '') !== '' && value.repo_username === undefined)
      context.addIssue({ code: 'custom', message: 'needs repo_username', path: ['repo_password'] })
    if (value.repo_state === 'present' && value.repo_url === undefined)
      context.addIssue({ code: 'custom', message: 'is required', path: ['repo_url'] })
  })

type Args = z.output<typeof args>

// If no repository is configured, helm prints "no repositories" and exits with 1.
const probeScript = shellScript(
  'probe-helm-repositories',
  'probe',
  ['binary'],
  `${findHelm}if cmd_output=$(helm repo list -o json 2>&1); then printf '%s\\n' "$cmd_output"
else
  case $cmd_output in *'no repositories'*) echo '[]' ;; *) printf '%s\\n' "$cmd_output" >&2; exit 1 ;; esac
fi`,
)

const applyScript = shellScript(
  'apply-helm-repository',
  'apply',
  ['binary', 'words'],
  `${findHelm}eval "set -- $words"
helm "$@"`,
)

export const helmRepository = defineModule({
  name: 'helm_repository',
  doc: {
    summary: 'Manage Helm repositories',
    examples: [
      '- name: Add a repository\n  helm_repository: { name: jetstack, repo_url: https://charts.jetstack.io }',
    ],
  },
  args,
  aliases: {
    ...helmAliases,
    repo_name: 'name',
    url: 'repo_url',
    username: 'repo_username',
    password: 'repo_password',
    state: 'repo_state',
    force: 'force_update',
    skip_tls_certs_check: 'insecure_skip_tls_verify',
  },
  async probe(host, args: Args): Promise<ReadonlyMap<string, string>> {
    const printed = outputText((await host.query(probeScript({ binary: args.binary_path }))).stdout)
    const found = JSON.parse(printed.slice(printed.indexOf('['))) as { name: string; url: string }[]
    return new Map(found.map((one) => [one.name, one.url]))
  },
  diff(args, known): Change<undefined> | undefined {
    const { name, repo_url = '', repo_state, force_update } = args
    const currentUrl = known.get(name)
    if (repo_state === 'absent') {
      if (currentUrl === undefined) return undefined
      return { summary: [deletion(`the repository ${name}`)], data: undefined }
    }
    if (!force_update && currentUrl?.replace(/\/+$/, '') === repo_url.replace(/\/+$/, '')) return undefined
    if (currentUrl !== undefined && !force_update)
      throw new ModuleFailure(
        `the repository ${name} has the URL ${currentUrl}`,
        {},
        'force_update: true replaces it',
      )
    return {
      summary: [creation(`the repository ${name}`, 'add')],
      differences: [
        { subject: name, before: currentUrl === undefined ? '' : `${currentUrl}\n`, after: `${repo_url}\n` },
      ],
      data: undefined,
    }
  },
  async apply(host, args) {
    const { name, binary_path: binary, repo_password: password = '' } = args
    const words = args.repo_state === 'absent' ? ['repo', 'remove', name] : addWords(args)
    const script = applyScript(
      { binary, words: joinWords(words) },
      { stdin: reveal(password), timeoutMs: 300_000 },
    )
    return runHelm(host, script, [binary, ...words], `${words[1]} the repository ${name}`)
  },
  result: ({ name, repo_url = null }) => ({ name, repo_name: name, repo_url }),
})

const addWords = (args: Args): string[] => [
  ...['repo', 'add'],
  ...(args.force_update ? ['--force-update'] : []),
  ...(args.pass_credentials ? ['--pass-credentials'] : []),
  ...(args.insecure_skip_tls_verify ? ['--insecure-skip-tls-verify'] : []),
  ...(args.repo_username === undefined ? [] : ['--username', args.repo_username, '--password-stdin']),
  ...[args.name, args.repo_url!],
]
