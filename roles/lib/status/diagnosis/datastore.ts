import { hostList } from 'tsplay/kit'
import { damagedDatastore, isDamage } from '../../cluster/datastore/damage.js'
import { quorumOf } from '../../cluster/quorum.js'
import {
  backupOption,
  type Case,
  confirmedRestore,
  type Diagnosis,
  isFixedEndpoint,
  manual,
  namesOf,
  type Patient,
  playbook,
  type Step,
} from './types.js'

/** Returns the error of a server that does not start because of its database. */
function damageOf({ server, service, probe: { log, components } }: Patient): string | undefined {
  // The log of a stopped server may be from before a repair.
  const isCause = server && service === 'activating' && log.cause === damagedDatastore.explanation
  const ofEtcd = components.flatMap(({ name, runs, error }) =>
    name === 'etcd' && !runs ? (error ?? []) : [],
  )
  return [...(isCause ? log.errors : []), ...ofEtcd].findLast(isDamage)
}

const damagedHosts = ({ hosts }: Case): Patient[] => hosts.filter((patient) => damageOf(patient))
const intactMembers = (state: Case): string[] =>
  state.members.filter((host) => !namesOf(damagedHosts(state)).includes(host))

/** Whether too few members have their data for a quorum. */
export const needsRestore = (state: Case): boolean =>
  state.answered === null &&
  damagedHosts(state).length > 0 &&
  intactMembers(state).length < quorumOf(state.members.length)

function repairSteps(state: Case, hosts: readonly string[]): Step[] {
  const restore = 'Restore a backup, which loses all later changes'
  if (state.answered !== null && isFixedEndpoint(state, hosts))
    return [confirmedRestore(state, restore, backupOption(state))]
  if (state.answered !== null)
    return [
      ...hosts.map((host) =>
        playbook(state, `Remove ${host}. The other members have the data`, 'remove-node', { node: host }),
      ),
      playbook(state, `Join ${hostList(hosts)} again`, 'cluster'),
    ]
  if (!needsRestore(state)) return [manual('Repair the other servers first, then check the status again')]
  const [survivor] = intactMembers(state)
  return state.distribution === 'k3s' && survivor !== undefined
    ? [confirmedRestore(state, 'Rebuild etcd. The last writes may be lost', { from: survivor })]
    : [confirmedRestore(state, restore, backupOption(state))]
}

export function damagedDatastores(state: Case): Diagnosis[] {
  const damaged = damagedHosts(state)
  if (damaged.length === 0) return []
  const hosts = namesOf(damaged)
  return [
    {
      cause: 'datastore',
      hosts,
      summary: `the datastore of ${hostList(hosts)} is damaged`,
      evidence: damaged.map((patient) => `${patient.host}: ${damageOf(patient)}`),
      steps: repairSteps(state, hosts),
      otherwise: [],
    },
  ]
}
