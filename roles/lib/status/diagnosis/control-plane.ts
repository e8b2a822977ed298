import { hostList } from 'tsplay/kit'
import { mebibytes } from '../../cluster/datastore/disks.js'
import {
  type Case,
  type Diagnosis,
  isStopped,
  manual,
  namesOf,
  onHosts,
  type Patient,
  playbook,
  type Step,
  startStep,
} from './types.js'

export function spaceAlarm(state: Case): Diagnosis[] {
  const alarmed = state.hosts.filter(({ probe }) => probe.etcd?.alarms.includes('NOSPACE'))
  if (alarmed.length === 0) return []
  return [
    {
      cause: 'etcd-space',
      hosts: namesOf(alarmed),
      summary: 'etcd has exceeded its quota, and refuses all writes',
      evidence: alarmed.map(
        ({ host, probe: { etcd } }) =>
          `${host}: alarm NOSPACE; the database has ${mebibytes(etcd!.sizeKib)}, of which ${mebibytes(etcd!.usedKib)} are in use`,
      ),
      steps: [playbook(state, 'Compact, defragment and clear the alarm', 'backup', { defragment: true })],
      otherwise: [],
    },
  ]
}

const correctSettings = (state: Case): Step =>
  playbook(state, 'If the error names a setting, correct it in the inventory, and apply it', 'cluster')

function serviceCrash(state: Case, { host, server, unit, service, apiError, probe }: Patient): Diagnosis[] {
  const { restarts, log } = probe
  // Between two crashes, k3s is active for some seconds. Its API may even answer, until its controllers start.
  const isSilent = apiError !== null && host !== state.answered
  const hasJustCrashed = log.crashing === true && (probe.startedSecondsAgo ?? 0) < state.timeout / 2
  const crashes =
    service === 'activating' ||
    (unit !== 'kubelet' && service === 'active' && restarts > 0 && (isSilent || hasJustCrashed))
  if (!crashes) return []
  // Blocked ports and missing members have their own diagnoses, from better evidence than the log of a server that restarts.
  const cause = server && restarts > 0 && log.indirect ? null : log.cause
  return [
    {
      cause: 'crash',
      hosts: [host],
      summary: `${unit} ${restarts > 0 ? 'keeps crashing' : 'does not start'} on ${host}`,
      evidence: [
        `the service is ${service}, after ${restarts} restarts`,
        ...log.errors.slice(-2),
        ...(cause !== null ? [`likely: ${cause}`] : []),
      ],
      steps: [correctSettings(state)],
      otherwise: [onHosts('Read the log', [host], `journalctl -u ${unit} -n 100`)],
    },
  ]
}

/** Returns the first static pod that does not run. The later ones depend on it. */
function podCrash(state: Case, { host, service, probe }: Patient): Diagnosis[] {
  const failed = probe.components.find(({ runs }) => !runs)
  if (failed === undefined || service !== 'active') return []
  const { name, edited, error } = failed
  const [manifest, copy] = [
    `/etc/kubernetes/manifests/${name}.yaml`,
    `/etc/kubernetes/tsplay/manifests/${name}.yaml`,
  ]
  // A component that loses its lease ends on purpose, for example during an outage of the API.
  const mayReturn = error === null || /leaderelection lost/i.test(error)
  const repair = mayReturn
    ? manual('Wait up to 5 minutes: the kubelet starts it again')
    : correctSettings(state)
  const log =
    error === null
      ? 'journalctl -u kubelet -n 100'
      : `tail -n 30 /var/log/pods/kube-system_${name}-*/${name}/*.log`
  return [
    {
      cause: 'crash',
      hosts: [host],
      summary: `${name} does not run on ${host}`,
      evidence: [error ?? 'it has logged no error', ...(edited ? [`${manifest} was edited`] : [])],
      steps: [edited ? onHosts('Undo the edit', [host], `cp ${copy} ${manifest}`) : repair],
      otherwise: [onHosts('Read the log', [host], log)],
    },
  ]
}

export const crashes = (state: Case): Diagnosis[] =>
  state.hosts.flatMap((patient) => [...serviceCrash(state, patient), ...podCrash(state, patient)])

/** Names a change of servers whose run has ended before the controllers had proved it. */
export function unprovenControllers(state: Case): Diagnosis[] {
  const hosts = namesOf(state.hosts.filter(({ probe }) => probe.hasUnprovenControllers))
  if (hosts.length === 0) return []
  return [
    {
      cause: 'unfinished',
      hosts,
      summary: 'the change of the controllers is unfinished',
      evidence: [`a run has changed ${hostList(hosts)}, and has not seen the controllers run there`],
      steps: [playbook(state, 'Wait for them, or roll the servers back after a crash', 'cluster')],
      otherwise: [],
    },
  ]
}

/** Whether the service began its first start a short time ago, and has not finished it. */
export function isStarting({ timeout }: Case, { service, node, apiError, probe }: Patient): boolean {
  const isUnfinished =
    service === 'activating' || (service === 'active' && (node?.ready === false || apiError !== null))
  return isUnfinished && probe.restarts === 0 && (probe.startedSecondsAgo ?? timeout) < timeout / 2
}

export function starting(state: Case): Diagnosis[] {
  const hosts = state.hosts.filter((patient) => isStarting(state, patient))
  if (hosts.length === 0) return []
  return [
    {
      cause: 'starting',
      hosts: namesOf(hosts),
      summary: `${state.distribution === 'k3s' ? 'k3s' : 'the kubelet'} is starting on ${hostList(namesOf(hosts))}`,
      evidence: hosts.map(({ host, probe }) => `${host}: for ${probe.startedSecondsAgo} s`),
      steps: [manual('Wait up to a minute, and check the status again')],
      otherwise: [],
    },
  ]
}

export function stopped(state: Case): Diagnosis[] {
  const down = state.hosts.filter(isStopped)
  if (down.length === 0) return []
  return [
    {
      cause: 'stopped',
      hosts: namesOf(down),
      summary: `${state.distribution === 'k3s' ? 'k3s' : 'the kubelet'} is stopped on ${hostList(namesOf(down))}`,
      evidence: down.map(({ host, unit, service }) => `${host}: ${unit} is ${service}`),
      steps: [startStep(state, 'Start it')],
      otherwise: [],
    },
  ]
}

/** Shows the errors of an outage that has no known cause. */
export function silentApi({ hosts, answered }: Case): Diagnosis[] {
  const silent = hosts.filter(({ apiError }) => apiError !== null)
  if (answered !== null || silent.length === 0) return []
  return [
    {
      cause: 'api',
      hosts: namesOf(silent),
      summary: 'the API server is unreachable, for an unknown reason',
      evidence: silent.flatMap(({ host, apiError, probe }) => [
        `${host}: ${apiError}`,
        ...(probe.etcd?.hasLeader === false ? [`${host}: etcd runs, but has no leader`] : []),
      ]),
      steps: [onHosts('Read the log', namesOf(silent), `journalctl -u ${silent[0]!.unit} -n 100`)],
      otherwise: [],
    },
  ]
}
