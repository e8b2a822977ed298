import { type Controller, defineModule, ModuleFailure, z } from 'tsplay'
import { execution, joinWords, outputLines, outputText, path, seconds, shellScript, text } from 'tsplay/kit'
import { defaultEtcdDir } from 'tsplay/roles/lib/kubeadm/documents.js'
import { stepFunctions } from 'tsplay/roles/lib/kubeadm/step-functions.js'
import { kubectl, kubectlLine } from 'tsplay/roles/lib/kubernetes/args.js'

const line = text.refine((value) => !value.includes('\n'), 'must be one line')
const state = z.record(z.string().regex(/^\w+$/), line.nullable()).default({})

const args = z.strictObject({
  src: text.optional().describe('The script, in `files/` of the role. Without it, the task only records.'),
  argv: z.array(text).default([]).describe('Arguments of the script.'),
  before: state.describe(
    'Values to record in the state of the host before the script runs; null deletes one.',
  ),
  after: state.describe('Values to record after the script has succeeded.'),
  installation: z
    .strictObject({
      bin: path.describe('The directory of kubeadm.'),
      kubectl,
      etcd_dir: path.default(defaultEtcdDir).describe('The data directory of etcd.'),
      timeout: seconds.describe('Time limit of each wait, in seconds.'),
    })
    .describe('The variable `kubeadm_installation`.'),
})

type Args = z.output<typeof args> & { readonly program?: Buffer | string }

// Redirect the output to a file, so that a closed connection cannot kill kubeadm with SIGPIPE.
const script = shellScript(
  'kubeadm-step',
  'apply',
  ['program', 'words', 'bin', 'kubectl', 'etcd_dir', 'limit', 'keys_before', 'before', 'keys_after', 'after'],
  `# shellcheck disable=SC2317 # the program calls these functions
{
${stepFunctions}}
PATH=$bin:$PATH:/usr/sbin:/sbin
export etcd_dir
umask 022
mkdir -p /run/tsplay-kubeadm && chmod 700 /run/tsplay-kubeadm || exit 1
exec 9>/run/tsplay-kubeadm/lock
flock -w "$limit" 9 || { echo 'a step of an earlier run still runs' >&2; exit 1; }
date +%s
eval "set -- $words"
(
  set -e
  [ -z "$keys_before" ] || record "$keys_before" "$before"
  (eval "$program")
  [ -z "$keys_after" ] || record "$keys_after" "$after"
) >/run/tsplay-kubeadm/log 2>&1 </dev/null
code=$?
rm -f /run/tsplay-kubeadm/signed
sed -nE 's/^[[:space:]]*\\[WARNING ([^]]*)\\]/\\1/p; s/^W[0-9]{4} [^]]*\\] //p' /run/tsplay-kubeadm/log | cut -c 1-500 | head -n 20
[ "$code" = 0 ] || grep -vE '^(To see the stack trace|[[:space:]]*$)' /run/tsplay-kubeadm/log | tail -n 8 | cut -c 1-500 >&2
exit "$code"`,
)

/** Matches harmless warnings: kubeadm prints one in every upgrade, and one whenever the API endpoint has its own port. */
const harmlessWarning = /^Using temporary directory|port specified in controlPlaneEndpoint/

const linesOf = (values: Args['after']): string =>
  Object.entries(values)
    .flatMap(([key, value]) => (value === null ? [] : `${key} ${value}`))
    .join('\n')

export const kubeadmStep = defineModule({
  name: 'kubeadm_step',
  doc: {
    summary: 'Run a step of kubeadm on a host, and record its result',
    description:
      'Steps of a host run one at a time, and finish there if the controller is killed. The script runs with `set -e`; its output is in ' +
      '/run/tsplay-kubeadm/log. Returns `began`, in seconds since 1970 by the clock of the host, and the `warnings` of kubeadm.',
    examples: ['- kubeadm_step: { src: renew.sh, installation: <%= kubeadm_installation %> }'],
  },
  args: args as z.ZodType<Args>,
  prepare: async (args: Args, controller: Controller): Promise<Args> => ({
    ...args,
    program: args.src === undefined ? ':' : await controller.readFile(controller.find('files', args.src)),
  }),
  probe: async () => ({}),
  diff: ({ src }) => ({
    summary: [src ? execution(src) : 'record the state'],
    provides: ['*'],
    data: undefined,
  }),
  async apply(host, { src, program, argv, before, after, installation }) {
    const values = {
      program: program!,
      words: joinWords(argv),
      bin: installation.bin,
      kubectl: kubectlLine(installation.kubectl),
      etcd_dir: installation.etcd_dir,
      limit: String(Math.ceil(installation.timeout)),
      keys_before: Object.keys(before).join('|'),
      before: linesOf(before),
      keys_after: Object.keys(after).join('|'),
      after: linesOf(after),
    }
    const { code, stdout, stderr } = await host.run(
      script(values, { timeoutMs: installation.timeout * 10_000 }),
    )
    const [began, ...warnings] = outputLines(stdout)
    if (code === 0)
      return {
        began: Number(began),
        warnings: [...new Set(warnings)].filter((each) => !harmlessWarning.test(each)),
      }
    throw new ModuleFailure(
      `${src ?? 'the record'} failed:\n${outputText(stderr)}`,
      { rc: code },
      'the whole output is in /run/tsplay-kubeadm/log of the host. Correct the cause, and repeat the command',
    )
  },
})
