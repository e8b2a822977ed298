import { hostList } from 'tsplay/kit'
import { type Disk, mebibytes } from '../../cluster/datastore/disks.js'
import {
  type Case,
  type Diagnosis,
  manual,
  namesOf,
  onHosts,
  type Patient,
  playbook,
  shellWord,
} from './types.js'

/** A smaller offset harms no certificate or lease. Preflight compares the nodes more strictly. */
const clockLimitMs = 30_000

export function clock({ hosts }: Case): Diagnosis[] {
  const wrong = hosts.filter(({ clockMs }) => Math.abs(clockMs) > clockLimitMs)
  if (wrong.length === 0) return []
  const agree = hosts.every(({ clockMs }) => Math.abs(clockMs - wrong[0]!.clockMs) <= clockLimitMs)
  return [
    {
      cause: 'clock',
      hosts: namesOf(wrong),
      summary: `the clock of ${hostList(namesOf(wrong))}${agree ? ', or that of this machine,' : ''} is wrong`,
      evidence: wrong.map(
        ({ host, clockMs }) =>
          `${host} is ${Math.round(Math.abs(clockMs) / 1000)} s ${clockMs < 0 ? 'behind' : 'ahead of'} this machine`,
      ),
      steps: [
        ...(agree ? [onHosts('Check the clock of this machine', [], 'date -u')] : []),
        onHosts(
          'Synchronise the clock, before you renew any certificate',
          namesOf(wrong),
          'timedatectl set-ntp true',
        ),
      ],
      otherwise: [],
    },
  ]
}

/** By default, the kubelet evicts pods below 10 % of free space (k3s: 5 %) and 5 % of free inodes. */
const isLow = (used: number, free: number, share = 0.05): boolean => free < (used + free) * share

function fullDisk(host: string, cause: 'disk' | 'inodes', { mount }: Disk, evidence: string[]): Diagnosis {
  const word = shellWord(mount)
  const usage = cause === 'disk' ? `du -xh ${word} | sort -h` : `du -x --inodes ${word} | sort -n`
  return {
    cause,
    hosts: [host],
    summary: `${mount} of ${host} ${cause === 'disk' ? 'is full' : 'is out of inodes'}`,
    evidence,
    steps: [
      onHosts('Find the largest directories', [host], `${usage} | tail -n 20`),
      manual(
        'Delete files or enlarge the file system. Keep the datastore, volumes, and images that no registry has',
      ),
    ],
    otherwise: [],
  }
}

export const disks = ({ hosts }: Case): Diagnosis[] =>
  hosts.flatMap(({ host, probe, node }) => {
    // The kubelet goes on evicting until it has reclaimed more than its limit.
    const share = node?.diskPressure ? 0.15 : undefined
    const pressure = node?.diskPressure ? ['the node has DiskPressure, so pods are evicted'] : []
    return [...new Map(probe.disks.map((disk) => [disk.mount, disk])).values()].flatMap((disk) => {
      const { usedKib, freeKib, inodes } = disk
      if (isLow(usedKib, freeKib, share))
        return fullDisk(host, 'disk', disk, [
          `${mebibytes(freeKib)} of ${mebibytes(usedKib + freeKib)} are free`,
          ...pressure,
        ])
      if (inodes === null || !isLow(inodes.used, inodes.free, share)) return []
      return fullDisk(host, 'inodes', disk, [
        `${inodes.free} of ${inodes.used + inodes.free} inodes are free`,
        ...pressure,
      ])
    })
  })

export const runtimes = ({ hosts }: Case): Diagnosis[] =>
  ['containerd', 'docker', 'crio'].flatMap((unit): Diagnosis[] => {
    const down = hosts.filter(({ probe }) => probe.runtime?.unit === unit && probe.runtime.state !== 'active')
    const names = namesOf(down)
    if (down.length === 0) return []
    return [
      {
        cause: 'runtime',
        hosts: names,
        summary: `${unit} does not run on ${hostList(names)}`,
        evidence: down.map(({ host, probe }) => `${host}: the service is ${probe.runtime!.state}`),
        steps: [onHosts('Start it', names, `service ${unit} start`)],
        otherwise: [onHosts('Read why it fails', names, `journalctl -u ${unit} -n 30`)],
      },
    ]
  })

/** Uses the controller's time: by a wrong clock of its own, a host would see valid certificates as expired. */
export function certificates(state: Case): Diagnosis[] {
  const expired = state.hosts.filter(({ expires }) => expires !== null && expires < state.now)
  if (expired.length === 0) return []
  const timeOf = ({ expires }: Patient) => new Date(expires!).toISOString().slice(0, 16).replace('T', ' ')
  return [
    {
      cause: 'certificates',
      hosts: namesOf(expired),
      summary: `certificates of ${hostList(namesOf(expired))} have expired`,
      evidence: expired.map((each) => `${each.host}: the first expired at ${timeOf(each)} UTC`),
      steps: [playbook(state, 'Renew them, also those of the kubelets', 'certificates', { rotate: true })],
      otherwise: [],
    },
  ]
}
