import { hostList } from 'tsplay/kit'
import type { UnfinishedOperation } from '../../cluster/types.js'
import { type Case, type Diagnosis, namesOf, type Patient, playbook } from './types.js'

type Operation = UnfinishedOperation | 'trial'

/** The name of each operation, and the command that finishes or undoes it. */
const operations: Readonly<
  Record<Operation, readonly [name: string, command: string, options?: Record<string, string | boolean>]>
> = {
  trial: ['the restriction of the API', 'cluster'],
  token: ['the change of the token', 'token'],
  'service-key': [
    'the change of the key of the service accounts',
    'certificates',
    { service_account_key: true },
  ],
  ca: ['the change of the CAs', 'certificates', { ca_dir: 'DIRECTORY' }],
  certificates: ['the rotation of the certificates', 'certificates', { rotate: true }],
  encryption: ['the encryption of the Secrets', 'secrets-encryption', { enable: true }],
}

const operationsOf = ({ unfinished = [], table }: Patient): readonly Operation[] =>
  table?.is_on_trial ? ['trial', ...unfinished] : unfinished

/** Names the operations that a run has begun, and not ended. */
export const unfinishedOperations = (state: Case): Diagnosis[] =>
  Object.entries(operations).flatMap(([operation, [name, command, options]]) => {
    const hosts = namesOf(state.hosts.filter((host) => operationsOf(host).includes(operation as Operation)))
    if (hosts.length === 0) return []
    return {
      cause: 'unfinished',
      hosts,
      summary: `${name} is unfinished`,
      evidence: [`a run has begun it on ${hostList(hosts)}, and was interrupted, has failed, or still runs`],
      steps: [playbook(state, 'Finish it', command, options)],
      otherwise: [],
    }
  })
