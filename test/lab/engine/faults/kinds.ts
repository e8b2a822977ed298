import { readFileSync } from 'node:fs'
import { hostOf, type Lab } from '../../lab.js'
import { processesOf } from '../../process.js'
import { sleep } from '../../run.js'
import type { RunningProcess } from './runs.js'

/** The target of a fault injection. */
export interface FaultTarget {
  readonly lab: Lab
  /** The affected host. */
  readonly host: string
  /** The run in progress. */
  readonly running: RunningProcess
  /** Starts a second, identical run, as another operator would. */
  readonly startSecondRun: () => RunningProcess
}

export interface Fault {
  /** Resolves when the fault has ended. The run then has 30 seconds to exit. */
  inject(target: FaultTarget): Promise<void>
  /** True if the fault kills the run, so that `always` sections are skipped. The next run repairs the host. */
  readonly killsRun?: true
  /** True if temporary files cannot be removed during the fault. The next run of any kind removes them. */
  readonly leavesTempFiles?: true
  /** Extra variables for the run. */
  readonly vars?: Readonly<Record<string, string>>
}

/** Simulates a network failure by killing the sshd processes that serve a host's connections. */
function cutConnections(lab: Lab, name: string): void {
  for (const pid of processesOf(hostOf(lab.dir, name).machine)) {
    try {
      if (/^sshd: (?!\/)/.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))) process.kill(pid, 'SIGKILL')
    } catch {
      // The process has already exited.
    }
  }
}

/** Starts a command on the host, detached from the SSH connection, then waits for `seconds`. */
async function runDetachedAndWait(
  { lab, host }: FaultTarget,
  command: string,
  seconds: number,
): Promise<void> {
  await lab.exec(host, `systemd-run --quiet --collect sh -c '${command}'`, 'root')
  await sleep(seconds * 1000)
}

const rules = ['INPUT -p tcp --dport 22', 'OUTPUT -p tcp --sport 22']
const dropPackets = (seconds: number) =>
  [
    ...rules.map((rule) => `iptables -I ${rule} -j DROP`),
    `sleep ${seconds}`,
    ...rules.map((rule) => `iptables -D ${rule} -j DROP`),
  ].join('; ')

/** The faults that a run must survive, by name. See docs/interruptions.md. */
export const faults: Readonly<Record<string, Fault>> = {
  'killed with SIGKILL': { killsRun: true, inject: async ({ running }) => running.kill('SIGKILL') },
  'Ctrl-C': { inject: async ({ running }) => running.kill('SIGINT') },
  'Ctrl-C twice': {
    killsRun: true,
    inject: async ({ running }) => {
      running.kill('SIGINT')
      await sleep(200)
      running.kill('SIGINT')
    },
  },
  SIGTERM: { inject: async ({ running }) => running.kill('SIGTERM') },
  'closed terminal': { inject: async ({ running }) => running.kill('SIGHUP') },
  'cut connection': { inject: async ({ lab, host }) => cutConnections(lab, host) },
  'refused connections': {
    inject: async (target) => {
      const { lab, host } = target
      await runDetachedAndWait(target, 'systemctl stop ssh; sleep 4; systemctl start ssh', 0.3)
      cutConnections(lab, host)
      await sleep(4500)
    },
  },
  'some refused connections': {
    inject: async (target) => {
      const rule = 'INPUT -p tcp --syn --dport 22 -m statistic --mode random --probability 0.3 -j REJECT'
      await runDetachedAndWait(target, `iptables -I ${rule}; sleep 4; iptables -D ${rule}`, 0.3)
      for (let cuts = 0; cuts < 3; cuts++) {
        cutConnections(target.lab, target.host)
        await sleep(1200)
      }
      await sleep(500)
    },
  },
  'restarted sshd': {
    inject: async (target) => runDetachedAndWait(target, 'systemctl restart ssh', 1),
  },
  'host that does not answer': { inject: async (target) => runDetachedAndWait(target, dropPackets(8), 8) },
  'full disk': {
    inject: async ({ lab, host, running }) => {
      await lab.exec(host, 'dd if=/dev/zero of=/srv/faults/fill bs=64k 2>/dev/null; true', 'root')
      await running.exitCode
      await lab.exec(host, 'rm -f /srv/faults/fill', 'root')
    },
  },
  'read-only file system': {
    leavesTempFiles: true,
    inject: async ({ lab, host, running }) => {
      // The remount fails with EBUSY while a file is open for writing, and briefly afterwards.
      const set = (mode: string) =>
        `for i in $(seq 100); do mount -o remount,${mode} /srv/faults 2>/dev/null && break; sleep 0.05; done`
      await lab.exec(host, set('ro'), 'root')
      await running.exitCode
      await lab.exec(host, set('rw'), 'root')
    },
  },
  'endless output': {
    vars: { endless: 'true' },
    inject: async ({ running }) => void (await running.exitCode),
  },
  'two operators': { inject: async ({ startSecondRun }) => void (await startSecondRun().exitCode) },
}
