import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, outputText, path, seconds, service, shellScript, withCode } from 'tsplay/kit'
import { logPatterns } from 'tsplay/roles/lib/k3s/service/failures.js'
import { logFunctions, logValues, readLog, unit } from 'tsplay/roles/lib/k3s/service/log.js'

const args = z.strictObject({
  unit,
  restart: bool.default(false).describe('Restart the service if it is running.'),
  timeout: seconds.default(600).describe('Time limit of the start, in seconds.'),
  data_dir: path.describe('The data directory of k3s.'),
  token_grace: seconds
    .default(0)
    .describe('For how many seconds the servers may refuse the token, because it is new.'),
})

type Args = z.output<typeof args>

/** Converts the arguments to those of the `service` module, which handles probing and diffing. */
const asService = ({ unit: name, restart, timeout }: Args) =>
  service.args.parse({ name, state: restart ? 'restarted' : 'started', enabled: true, timeout })

// Starts the service in the background and watches the log, giving up if a permanent error keeps repeating.
// k3s exits whenever one of its components does, for example on an overloaded host or while another server restarts.
// Like systemd, this script then retries the start, unless the error is known to be permanent.
const script = shellScript(
  'k3s-start',
  'apply',
  [
    'unit',
    'verb',
    'limit',
    'data',
    'grace',
    'errors',
    'repeated',
    'refusal',
    'rejected',
    'permanent',
    'transient',
  ],
  `${logFunctions}find_init
exit_with() { echo "$1"; log_errors; exit 0; }
start() {
  exec >/dev/null 2>&1 </dev/null
  if [ "$init" = systemd ]; then exec systemctl "$verb" -- "$unit"; else exec rc-service "$unit" "$verb"; fi
}
count_errors() { printf '%s\\n' "$logged" | grep -cE -e "$1"; }
# k3s reads the certificate at each attempt. One that has appeared since the last look is not the rejected one.
drop_rejected_certificate() {
  former_rejections=$rejections former_certificate=$certificate
  rejections=$(count_errors "$rejected") certificate=$(cat "$data/agent/client-kubelet.crt" 2>/dev/null)
  if [ "$rejections" -gt "$former_rejections" ] && [ -n "$certificate" ] && [ "$certificate" = "$former_certificate" ]; then
    # The new Node may get another subnet, which flannel writes only after the first pods have started.
    rm -f "$data/agent/client-kubelet.crt" "$data/agent/client-kubelet.key" /run/flannel/subnet.env
  fi
}
rejections=0 certificate='' excused=0
# Repairs what it can, and fails if the log shows that k3s cannot start.
check_log() {
  logged=$(log_since | grep -E -e "$errors")
  drop_rejected_certificate
  refusals=$(count_errors "$refusal")
  [ "$(date +%s)" -ge $((began + grace)) ] || excused=$refusals
  [ $(($(count_errors "$repeated") + refusals - excused)) -lt 3 ]
}
deadline=$(($(date +%s) + limit))
is_past_deadline() { [ "$(date +%s)" -ge "$deadline" ]; }
if [ "$init" = systemd ]; then
  # daemon-reload is slow, so run it once, and only if needed.
  properties=LoadState,NeedDaemonReload,UnitFileState
  ready='LoadState=loaded|NeedDaemonReload=no|UnitFileState=enabled'
  if [ "$(systemctl show -p "$properties" -- "$unit" | grep -cxE "$ready")" -lt 3 ]; then
    systemctl enable --no-reload -- "$unit" >&2 && systemctl daemon-reload || exit 1
  fi
elif [ ! -e "/etc/runlevels/default/$unit" ]; then rc-update add "$unit" default >&2 || exit 1
fi
# Prints the fatal log line of k3s, or else its last errors.
last_errors() {
  found=$(log_since | grep -E -e "$errors")
  printf '%s\\n' "$found" | grep -E 'level=fatal|Shutdown request received: ' | tail -n 1 | grep . || printf '%s\\n' "$found" | tail -n 3
}
mark=$(log_mark)
began=$(date +%s)
failed_starts=0
while :; do
  start & job=$!
  count=0
  while kill -0 "$job" 2>/dev/null; do
    count=$((count + 1))
    if is_past_deadline; then kill "$job"; exit_with timeout; fi
    if [ $((count % 10)) -eq 0 ] && ! check_log; then kill "$job"; exit_with crash_loop; fi
    sleep 0.3
  done
  if wait "$job"; then break; fi
  is_past_deadline && exit_with timeout
  # The last lines of k3s reach the journal with a delay.
  sleep 1
  cmd_output=$(last_errors)
  if printf '%s' "$cmd_output" | grep -qE -e "$permanent"; then exit_with exited; fi
  if ! printf '%s' "$cmd_output" | grep -qE -e "$transient"; then failed_starts=$((failed_starts + 1)); fi
  [ "$failed_starts" -lt 3 ] || exit_with exited
  sleep 5
  verb=start
done
# OpenRC does not wait until k3s is up.
if [ "$init" = openrc ] && [ -f "$log" ]; then
  until log_since | grep -q 'is up and running' || is_past_deadline; do
    check_log || exit_with crash_loop
    sleep 1
  done
fi
echo started
echo "$began"`,
)

const failureReasons: Readonly<Record<string, (timeout: number) => string>> = {
  timeout: (timeout) => `in ${timeout} s`,
  crash_loop: () => 'because it keeps logging the same error',
  exited: () => 'because it ended',
}

export const k3sStart = defineModule({
  name: 'k3s_start',
  doc: {
    summary: 'Start k3s, and wait until it runs or its log shows that it cannot start',
    description:
      'Also enables the service. k3s retries forever if the cluster rejects it, so the module fails as soon as the log shows that. If k3s exits for ' +
      'another reason, it is started up to three times. If the cluster rejects the certificate of the kubelet, that is deleted, so that k3s uses its token. `began` of the result is the time of the start, as `since` of `k8s_wait` takes it. ' +
      'A failure has the fields of `k3s_log`.',
    examples: [
      '- name: Restart the agent\n  k3s_start: { unit: k3s-agent, data_dir: /var/lib/rancher/k3s, restart: true }',
    ],
  },
  args,
  probe: (host, args: Args) => service.probe(host, asService(args)),
  diff(args, state) {
    const change = service.diff(asService(args), state)
    // A hung start is treated as running, because only a restart makes k3s read its files again.
    const isDown =
      state.kind === 'systemd'
        ? ['inactive', 'failed'].includes(state.unit.status.ActiveState ?? '')
        : state.service.status === 'stopped'
    // `service` treats an activating unit as started, but k3s may never finish starting, even if its node is already Ready.
    if (!change && state.kind === 'systemd' && state.unit.status.ActiveState === 'activating')
      return { summary: [`wait for the start of ${args.unit}.service`], differences: [], data: 'wait' }
    return change && { ...change, data: args.restart && !isDown ? 'restart' : 'start' }
  },
  async apply(host, { unit, timeout, data_dir: data, token_grace: grace }, { data: action }) {
    // If a start is already in progress, `systemctl start` waits for it.
    const verb = action === 'wait' ? 'start' : action
    const { final: repeated, refusal, rejectedCertificate: rejected } = logPatterns
    const patterns = {
      repeated,
      refusal,
      rejected,
      permanent: logPatterns.lasting,
      transient: logPatterns.passing,
    }
    const values = {
      unit,
      verb,
      data,
      limit: `${Math.ceil(timeout)}`,
      grace: `${Math.ceil(grace)}`,
      ...patterns,
    }
    const completed = await host.run(
      script({ ...values, ...logValues }, { timeoutMs: (timeout + 60) * 1000 }),
    )
    const [outcome = '', ...log] = outputText(completed.stdout).split('\n')
    if (outcome === 'started') return action === 'wait' ? {} : { began: Number(log[0]) }
    const found = readLog(log.join('\n'))
    const outcomeText = failureReasons[outcome]?.(timeout) ?? outputText(completed.stderr)
    // Include only one line here. The role prints the full diagnosis, also for nodes that start but never become Ready.
    const last = [...found.errors, ...found.last].at(-1)
    const detail = found.cause === null ? last : `likely: ${found.cause}`
    const message = `could not ${verb} ${unit}.service ${outcomeText}`
    const cause = detail === undefined ? message : `${message}\n  ${detail}`
    throw new ModuleFailure(found.cause === null ? cause : withCode('node-failed', cause), { ...found })
  },
  result: (args, state) => service.result!(asService(args), state),
})
