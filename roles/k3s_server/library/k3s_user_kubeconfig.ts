import { defineModule, z } from 'tsplay'
import { joinWords, outputLines, outputText, sha256, shellScript, text } from 'tsplay/kit'
import { printFile, readHostFiles } from 'tsplay/roles/lib/cluster/host-files.js'
import { identityArgument } from 'tsplay/roles/lib/cluster/identity-argument.js'
import {
  bashrcLine,
  type Home,
  type HomeChanges,
  planCopy,
  planRemoval,
  recordName,
  spareName,
} from 'tsplay/roles/lib/k3s/user-kubeconfig.js'

const args = z.strictObject({
  admin: text.describe('The text of the kubeconfig of the server. Read it with `no_log`.'),
  cluster: identityArgument
    .default(null)
    .describe('`facts.k3s.cluster`, which recognizes copies with a former CA.'),
  state: z.enum(['present', 'absent']).default('present').describe('Whether the user has a copy.'),
})
type Args = z.output<typeof args>

const probe = shellScript(
  'k3s-user-kubeconfig',
  'probe',
  ['spare', 'record'],
  `${printFile}[ "$(id -u)" != 0 ] || { echo 'user root'; exit; }
cd "\${HOME:-/nonexistent}" 2>/dev/null || { echo "unwritable $HOME"; exit; }
if [ -e .bashrc ]; then
  [ -w .bashrc ] || echo "bashrc_unwritable $HOME/.bashrc"
  sed -n 's/^[[:space:]]*\\(\\(export[[:space:]][[:space:]]*\\)\\{0,1\\}KUBECONFIG=\\)/bashrc \\1/p' .bashrc 2>/dev/null
fi
if [ ! -e .kube ] && [ ! -L .kube ]; then
  [ -w . ] || echo "unwritable $HOME"
  exit 0
fi
[ -w .kube ] || echo "unwritable $HOME/.kube"
cd .kube 2>/dev/null || { echo "unwritable $HOME/.kube"; exit; }
# shellcheck disable=SC2012 # find cannot sort by time
ls -dtr config config.*~ "$spare" "$record" 2>/dev/null | while IFS= read -r name; do
  echo "name $name"
  [ -L "$name" ] || print_file "$name"
  [ -z "$(find "$name" -prune -perm 600)" ] || echo "private $name"
done`,
)

const apply = shellScript(
  'k3s-user-kubeconfig',
  'apply',
  ['write', 'content', 'digest', 'record', 'remove', 'restore', 'bashrc', 'line'],
  `set -e
temp=''
trap '[ -z "$temp" ] || rm -f -- "$temp"' EXIT
put() {
  temp=$(mktemp .kube/.tsplay.XXXXXX)
  printf '%s' "$2" >"$temp"
  mv -f -- "$temp" ".kube/$1"
}
cd "$HOME"
if [ -n "$write" ]; then
  [ -d .kube ] || mkdir -m 750 .kube
  put "$write" "$content"
  put "$record" "$digest"
fi
[ -z "$restore" ] || mv -f -- ".kube/$restore" .kube/config
eval "set -- $remove"
for name; do
  if [ "$name" != config ] || [ -z "$restore" ]; then rm -f -- ".kube/$name"; fi
done
[ $# = 0 ] || rmdir .kube 2>/dev/null || true
case $bashrc in
  add)
    if [ -s .bashrc ] && [ -n "$(tail -c 1 .bashrc)" ]; then echo >>.bashrc; fi
    printf '%s\\n' "$line" >>.bashrc
    ;;
  remove)
    file=$(readlink -f .bashrc)
    temp=$(mktemp "\${file%/*}/.tsplay.XXXXXX")
    cp -p -- "$file" "$temp"
    grep -avxF -e "$line" "$file" >"$temp" || [ $? = 1 ]
    mv -f -- "$temp" "$file"
    ;;
esac`,
)

interface Plan {
  readonly changes?: HomeChanges
  readonly problem?: string | undefined
}

function plan(lines: readonly string[], { state, ...server }: Args): Plan {
  const { files, values } = readHostFiles(lines)
  if (values('user').includes('root')) return {}
  const fileOf = (name: string) => ({ text: files.get(name), isPrivate: values('private').includes(name) })
  const home: Home = {
    files: new Map(values('name').map((name) => [name, fileOf(name)])),
    bashrc: values('bashrc'),
  }
  const changes = state === 'present' ? planCopy(home, server) : planRemoval(home, server)
  if (typeof changes === 'string') return { problem: changes }
  const { bashrc, ...fileChanges } = changes
  const changesFiles = changes.write !== undefined || changes.remove.length > 0
  const unwritable = (path: string) => `the user cannot write to ${path}`
  const [directory] = values('unwritable')
  if (directory !== undefined && (changesFiles || bashrc)) return { problem: unwritable(directory) }
  const [file] = values('bashrc_unwritable')
  if (file !== undefined && bashrc)
    return { ...(changesFiles && { changes: fileChanges }), problem: unwritable(file) }
  return changesFiles || bashrc ? { changes } : {}
}

const warningOf = ({ state }: Args, problem: string): string =>
  state === 'present'
    ? `kubectl is not set up for the login user: ${problem}. Use sudo kubectl; user_kubectl: false turns this warning off`
    : `the login user keeps a copy of the kubeconfig or its line in ~/.bashrc: ${problem}`

export const k3sUserKubeconfig = defineModule({
  name: 'k3s_user_kubeconfig',
  doc: {
    summary: 'Give the current user a copy of the kubeconfig of k3s, or remove it',
    description:
      `The copy is ~/.kube/config, or ~/.kube/${spareName} if the user has a kubeconfig of their own. Nothing is done for root. ` +
      'If the home cannot be changed, the task warns and does not fail.',
    examples: ['- k3s_user_kubeconfig: { admin: "<%= admin.text %>" }\n  become: false'],
  },
  args,
  async probe(host, args: Args): Promise<Plan> {
    const { code, stdout, stderr } = await host.run(probe({ spare: spareName, record: recordName }))
    return code === 0 ? plan(outputLines(stdout), args) : { problem: outputText(stderr) }
  },
  diff: (_args, { changes }) =>
    changes && {
      summary: [
        ...(changes.write ? [`write ~/.kube/${changes.write}`] : []),
        ...changes.remove.map((name) => `remove ~/.kube/${name}`),
        ...(changes.restore ? [`restore ~/.kube/${changes.restore}`] : []),
        ...(changes.bashrc ? [`${changes.bashrc} KUBECONFIG in ~/.bashrc`] : []),
      ],
      data: changes,
    },
  async apply(host, args, { data: { write = '', remove, restore = '', bashrc = '' } }) {
    const copy = { write, content: args.admin, digest: `${sha256(args.admin)}\n`, record: recordName }
    const { code, stderr } = await host.run(
      apply({ ...copy, remove: joinWords(remove), restore, bashrc, line: bashrcLine }),
    )
    if (code !== 0) return { warnings: [warningOf(args, outputText(stderr))] }
    const advice = `~/.kube/config is the login user's own file, and stays. For this cluster, use kubectl --kubeconfig ~/.kube/${spareName}`
    return write === spareName ? { warnings: [advice] } : {}
  },
  result: (args, { problem }) => (problem === undefined ? {} : { warnings: [warningOf(args, problem)] }),
})
