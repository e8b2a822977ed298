import { unitWord } from '../ownership/unit-word.js'

export interface Timer {
  /** A calendar event of systemd. */
  readonly schedule: string
  readonly argv: readonly unknown[]
  readonly timeout: number
  /** Whether a missed backup runs at the next boot. The script must then work before Kubernetes has started. */
  readonly isPersistent?: boolean
  /** See `Schedule`. */
  readonly isDefault?: boolean
}

/** Returns the units that run a backup script. */
export function timerUnits(
  script: string,
  { schedule, argv, timeout, isPersistent, isDefault }: Timer,
): { dest: string; content: string }[] {
  const command = ['/bin/sh', script, ...argv.map(String)].map(unitWord).join(' ')
  const units = {
    service: [
      '[Service]',
      'Type=oneshot',
      ...(isDefault ? ['Environment=BY_DEFAULT=yes'] : []),
      `ExecStart=${command}`,
      `TimeoutStartSec=${timeout}`,
    ],
    timer: [
      '[Timer]',
      `OnCalendar=${schedule}`,
      'AccuracySec=1s',
      ...(isPersistent ? ['Persistent=true'] : []),
      '[Install]',
      'WantedBy=timers.target',
    ],
  }
  return Object.entries(units).map(([kind, lines]) => ({
    dest: `/etc/systemd/system/tsplay-backup.${kind}`,
    content: ['[Unit]', 'Description=Backup of the Kubernetes cluster', ...lines, ''].join('\n'),
  }))
}
