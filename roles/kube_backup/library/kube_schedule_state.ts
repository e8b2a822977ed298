import { defineModule, z } from 'tsplay'
import { bool, commandText, outputText, shellScript, text } from 'tsplay/kit'
import { parseInterval } from 'tsplay/roles/lib/backup/interval.js'
import { scheduleFailure } from 'tsplay/roles/lib/backup/schedule.js'

/** The exit status of both scripts `scheduled.sh`. */
const noSpaceStatus = 75

const script = shellScript(
  'kube-schedule-state',
  'probe',
  ['prefix', 'unit'],
  `echo "now $(date +%s)"
newest=$(stat -c %Y -- "$prefix"*[0-9Zp] 2>/dev/null | sort -n | tail -n 1)
echo "newest $newest"
[ -z "$newest" ] || [ "$(date -d "@$newest" +%z)" = "$(date +%z)" ] || echo 'shifted 1'
sed 's/^/copy /' /etc/rancher/k3s/tsplay-backup/copy/failure /etc/kubernetes/tsplay/backup/copy/failure 2>/dev/null
systemctl is-active --quiet "$unit" 2>/dev/null || exit 0
started=$(TZ=UTC systemctl show -P ActiveEnterTimestamp "$unit" | cut -d ' ' -f 2,3)
echo "since $(date -u -d "$started" +%s)"
! systemctl is-failed --quiet "\${unit%.timer}" || echo "failed 1
exit $(systemctl show -P ExecMainStatus "\${unit%.timer}")"`,
)

export const kubeScheduleState = defineModule({
  name: 'kube_schedule_state',
  doc: {
    summary: 'Check the scheduled backups of a server',
    description:
      'Returns `age`, that of the newest in seconds, `problem` and `warning`. Each may be null. Changes nothing.',
    examples: ['- kube_schedule_state: { prefix: /var/backups/kubeadm/, interval: 6h }\n  register: backups'],
  },
  args: z.strictObject({
    prefix: text.describe('The start of the paths of the backups. They end with a digit, `Z` or `.zip`.'),
    unit: text.default('tsplay-backup.timer').describe('The timer, or the service that takes them itself.'),
    interval: text.nullable().default(null).describe('`cluster_backup_interval`'),
    is_default: bool
      .default(false)
      .describe('Whether the user has not asked for backups. A missing timer is then a warning.'),
    needs: text.optional().describe('What a host needs for the timer.'),
    copy_failure: text.optional().describe('Why the newest was not copied, if k3s itself copies it.'),
  }),
  async probe(host, { prefix, unit, interval, is_default, needs, copy_failure }) {
    const output = outputText((await host.query(script({ prefix, unit }))).stdout)
    const read = (key: string): number | null =>
      Number(new RegExp(`^${key} (\\d+)$`, 'm').exec(output)?.[1]) || null
    const state = {
      now: read('now')!,
      newest: read('newest'),
      since: read('since'),
      hasShifted: read('shifted') !== null,
      copyFailure: copy_failure ?? /^copy (.+)$/m.exec(output)?.[1],
      hasFailed: read('failed') !== null,
      lacksSpace: read('exit') === noSpaceStatus,
    }
    const lacksTimer = is_default && state.since === null
    return {
      age: state.newest === null ? null : Math.max(0, state.now - state.newest),
      problem: lacksTimer ? null : scheduleFailure(state, parseInterval(interval), unit),
      warning: lacksTimer
        ? `no backups are scheduled. ${needs ? `They need ${needs}. ` : ''}Run ${commandText('apply')}, or set cluster_backup_interval: off`
        : null,
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result: (_, state) => state,
})
