import { defineModule, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, HostError, int, name, outputText, seconds, shellScript } from 'tsplay/kit'
import { kubectl, kubectlFunction, kubectlLine, nodeName } from 'tsplay/roles/lib/kubernetes/args.js'

const args = z
  .strictObject({
    node: nodeName.optional().describe('Name of the node.'),
    ready: bool.optional().describe('Wait until the condition Ready of the node has this value.'),
    since: int
      .optional()
      .describe(
        'With `ready: true`, seconds since 1970 by the clock of the node: only what its kubelet has reported since then counts. After a restart, ' +
          'the API still shows the node as it was before, for up to a minute.',
      ),
    without_network: bool
      .default(false)
      .describe('With `ready: true`, also accept a node that only lacks its network plugin.'),
    voter: bool
      .optional()
      .describe('Wait until the condition EtcdIsVoter of the node has this value. k3s sets it.'),
    version: name.optional().describe('Wait until the node runs this version, such as v1.37.4+k3s1.'),
    absent: bool.default(false).describe('Wait until the cluster no longer has the node.'),
    api: bool.default(false).describe('Wait until the API server is ready (/readyz).'),
    kubectl,
    timeout: seconds.default(300).describe('How long to wait, in seconds.'),
    sleep: seconds.default(2).describe('Seconds between two checks, while the node cannot be watched.'),
  })
  .superRefine((value, context) => {
    const hasNodeCondition =
      value.ready !== undefined || value.voter !== undefined || value.version !== undefined
    const issue = (message: string) => context.addIssue({ code: 'custom', message })
    if (!value.api && value.node === undefined) issue('set either node or api')
    if (value.node === undefined && (hasNodeCondition || value.absent)) issue('needs node')
    if (value.since !== undefined && value.ready !== true) issue('since needs ready: true')
    if (value.without_network && value.ready !== true) issue('without_network needs ready: true')
    if (value.absent && hasNodeCondition) issue('an absent node has no conditions')
    if (value.node !== undefined && !hasNodeCondition && !value.absent)
      issue('set a condition to wait for: ready, voter, version or absent')
  })

type Args = z.output<typeof args>

const script = shellScript(
  'k8s-wait',
  'probe',
  [
    'kubectl',
    'node',
    'ready',
    'without_network',
    'since',
    'voter',
    'version',
    'absent',
    'api',
    'limit',
    'request',
    'pause',
  ],
  `${kubectlFunction}dir=$(mktemp -d) || exit 1
err=$dir/err
watcher=''
trap '[ -z "$watcher" ] || kill "$watcher" 2>/dev/null; rm -rf -- "$dir"' EXIT
trap 'exit 143' HUP INT TERM
format='jsonpath={.status.nodeInfo.kubeletVersion} {range .status.conditions[*]}{.type}={.status} {end}{.status.conditions[?(@.type=="Ready")].lastHeartbeatTime}|{.status.conditions[?(@.type=="Ready")].message}{"\\n"}'
check_api() {
  [ "$api" = yes ] || return 0
  seen='the API is ready'
  kube get --raw /readyz "--request-timeout=$request" >/dev/null 2>"$err" && return 0
  seen="the API is not ready: $(tail -n 1 "$err")"
  return 1
}
# Watches the node for changes, including its registration. The watch is restarted regularly, because it can stall silently.
watch_node() {
  left=$((end - $(date +%s)))
  [ "$left" -gt 0 ] && [ "$absent" = no ] && [ "$reachable" = yes ] || return 1
  [ "$left" -le 20 ] || left=20
  [ -p "$dir/events" ] || mkfifo "$dir/events" || return 1
  # kubectl evaluates a range only for the first event, so types and values are printed as two lists.
  lists='jsonpath={.status.nodeInfo.kubeletVersion}|{.status.conditions[*].type}|{.status.conditions[*].status} |{.status.conditions[?(@.type=="Ready")].lastHeartbeatTime}|{.status.conditions[?(@.type=="Ready")].message}{"\\n"}'
  set -- get nodes --field-selector "metadata.name=$node" --watch "--request-timeout=\${left}s" -o "$lists"
  (eval "exec env $kubectl \\"\\$@\\"") </dev/null 2>/dev/null >"$dir/events" &
  watcher=$!
  while IFS='|' read -r seen types values reported reason; do
    for type in $types; do
      seen="$seen $type=\${values%% *}"
      values=\${values#* }
    done
    seen="$seen $reported"
    if matches; then return 0; fi
  done <"$dir/events"
  wait "$watcher"
  watcher=''
  return 1
}
check_node() {
  reachable=yes
  if ! seen=$(kube get node "$node" "--request-timeout=$request" -o "$format" 2>"$err"); then
    if grep -q 'NotFound' "$err"; then
      seen="the cluster has no node $node"
      [ "$absent" = yes ]
      return
    fi
    reachable=no
    seen="kubectl fails: $(tail -n 1 "$err")"
    return 1
  fi
  reason=\${seen#"\${seen%%|*}"}
  reason=\${reason#|} seen=\${seen%%|*}
  [ "$absent" = no ] && matches
}
matches() {
  reported=\${seen##* }
  seen=\${seen% *}
  if [ -n "$version" ] && [ "\${seen%% *}" != "$version" ]; then return 1; fi
  if [ -n "$ready" ] && ! condition Ready "$ready"; then
    seen="$seen\${reason:+ ($reason)}"
    # Match only if the network is the sole reason. With several reasons, the message of kubelet starts with a bracket.
    case $without_network$reason in 'yescontainer runtime network not ready'*) ;; *) return 1 ;; esac
  fi
  if [ -n "$since" ] && [ "0$(printf '%s' "$reported" | tr -cd 0-9)" -lt "$since" ]; then
    seen="the kubelet of $node has not reported since its restart"
    return 1
  fi
  if [ -n "$voter" ]; then condition EtcdIsVoter "$voter" || return 1; fi
}
condition() {
  case " $seen " in
    *" $1=True "*) [ "$2" = yes ] ;;
    *) [ "$2" = no ] ;;
  esac
}
end=$(($(date +%s) + limit))
reachable=yes
until check_api && { [ -z "$node" ] || watch_node || check_node; }; do
  if [ "$(date +%s)" -ge "$end" ]; then
    printf 'unmet\\n%s\\n' "$seen"
    exit 0
  fi
  sleep "$pause" || exit 1
done
printf 'met\\n%s\\n' "$seen"`,
)

/** Formats epoch seconds as an API timestamp without punctuation, such as 20261223163905. */
const digitsOf = (epoch: number) => new Date(epoch * 1000).toISOString().slice(0, 19).replace(/\D/g, '')

const yesNo = (value: boolean | undefined) => (value === undefined ? '' : value ? 'yes' : 'no')

function scriptFor(args: Args, limit: number) {
  // A long wait suggests a slow host, so each request gets more time as well.
  const request = Math.max(10, Math.ceil(args.timeout / 30))
  const values = {
    kubectl: kubectlLine(args.kubectl),
    node: args.node ?? '',
    ready: yesNo(args.ready),
    since: args.since === undefined ? '' : digitsOf(args.since),
    without_network: yesNo(args.without_network),
    voter: yesNo(args.voter),
    version: args.version ?? '',
    absent: yesNo(args.absent),
    api: yesNo(args.api),
    limit: `${Math.ceil(limit)}`,
    request: `${request}s`,
    pause: `${Math.max(args.sleep, 0.2)}`,
  }
  return script(values, { timeoutMs: (limit + args.sleep + 6 * request) * 1000 })
}

function describeConditions({ node, ready, voter, version, absent, api }: Args): string {
  const parts = [
    api ? 'the API to be ready' : '',
    ready === undefined ? '' : `node ${node} to be ${ready ? '' : 'not '}ready`,
    voter === undefined ? '' : `node ${node} to be ${voter ? 'an etcd voter' : 'no etcd voter'}`,
    version === undefined ? '' : `node ${node} to run ${version}`,
    absent ? `node ${node} to be gone` : '',
  ]
  return parts.filter((part) => part !== '').join(', ')
}

export const k8sWait = defineModule({
  name: 'k8s_wait',
  doc: {
    summary: 'Wait for a state of a node or of the API',
    description:
      'Runs kubectl on the host of the task, which must be a server. The task never reports a change.',
    examples: [
      '- name: Wait until the new server is an etcd voter\n  k8s_wait: { node: <%= inventory_hostname %>, ready: true, voter: true, timeout: 180 }',
      '- name: Wait for the API\n  k8s_wait: { api: true }',
    ],
  },
  args,
  canOverlap: true,
  probe: (host, args: Args) => runProbe(host, scriptFor(args, 0)),
  diff(args, { met }) {
    return met
      ? undefined
      : { summary: [`wait for ${describeConditions(args)}`], waits: true, data: undefined }
  },
  async apply(host, args) {
    const start = Date.now()
    const { met, seen } = await runProbe(host, { ...scriptFor(args, args.timeout), repeatable: true })
    const fields = { seen, elapsed: Math.round((Date.now() - start) / 1000) }
    if (met) return fields
    throw new ModuleFailure(
      `waited ${args.timeout} s for ${describeConditions(args)}; last seen: ${seen}`,
      fields,
    ).coded('timeout')
  },
  result: (_args, { seen }) => ({ seen, elapsed: 0 }),
})

/** Runs the check. A timeout counts as an unmet condition, because kubectl can take a minute on a slow host. */
async function runProbe(host: ProbeHost, script: Parameters<ProbeHost['query']>[0]) {
  try {
    const [head, ...rest] = outputText((await host.query(script)).stdout).split('\n')
    return { met: head === 'met', seen: rest.join('\n').trim() }
  } catch (error) {
    if (error instanceof HostError && error.kind === 'timedOut')
      return { met: false, seen: 'kubectl did not respond' }
    throw error
  }
}
