import { pure } from 'tsplay'
import { type Problem, withCode } from 'tsplay/kit'
import type { Hosts, HostVars, TaskResult } from 'tsplay/roles/lib/cluster/types.js'
import { findingProblems } from 'tsplay/roles/lib/host/preflight/findings.js'
import { clockProblems, medianClock } from 'tsplay/roles/lib/host/preflight/host.js'

/** Checks the ports, the disk and the clock of an etcd host. */
export const kubeEtcdHostProblems = pure(
  (input: {
    preflight_etcd_probe: TaskResult
    preflight_disk_mb: number
    preflight_clock_skew_ms: number
    preflight_skip: readonly string[]
    inventory_hostname: string
    ansible_play_hosts: Hosts
    hostvars: HostVars<{ facts: { time: { offset_ms: number } } }>
  }): Problem[] => {
    const clockOf = (host: string) => ({ clock_ms: input.hostvars[host]!.facts.time.offset_ms })
    const clocks = input.ansible_play_hosts.filter((host) => 'facts' in input.hostvars[host]!).map(clockOf)
    const findings = (input.preflight_etcd_probe.stdout_lines ?? []).filter((line) =>
      /^(port|disk) /.test(line),
    )
    const context = { distribution: 'etcd', starting: false, installed: false, installsModules: false }
    return [
      ...findingProblems(findings, { ...context, disk_mb: input.preflight_disk_mb }),
      ...clockProblems(
        clockOf(input.inventory_hostname).clock_ms - medianClock(clocks),
        input.preflight_clock_skew_ms,
      ),
    ]
      .filter((problem) => !input.preflight_skip.includes(problem.split(':')[0]!))
      .map((problem) => withCode('unfit-host', problem))
  },
)
