import { tokenCopies } from '../../ownership/k3s/empty-token.js'
import { type Case, type Diagnosis, manual, onHosts, type Step } from './types.js'

const restart = (host: string, unit: string): Step =>
  onHosts('Restart k3s; pods keep running', [host], `service ${unit} restart`)

export const emptyTokens = ({ hosts }: Case): Diagnosis[] =>
  hosts.flatMap(({ host, unit, service, probe: { emptyToken, log } }) => {
    if (!emptyToken) return []
    const { file, fatal } = emptyToken
    return {
      cause: 'token',
      hosts: [host],
      summary: `the token file of ${host} is empty${fatal ? ', so k3s cannot start again' : ''}`,
      evidence: [`${file} has no token`, ...(service === 'active' ? [] : log.errors.slice(-1))],
      steps: [
        ...(fatal ? [manual(`Write the token into ${file}. ${tokenCopies}`)] : []),
        ...(fatal && service === 'active' ? [] : [restart(host, unit)]),
      ],
      otherwise: [],
    }
  })

export const stalledCaches = ({ hosts }: Case): Diagnosis[] =>
  hosts
    .filter(({ probe }) => probe.hasStalledCache)
    .map(({ host, unit }) => ({
      cause: 'cache',
      hosts: [host],
      summary: `the API server of ${host} has a stalled cache of Secrets, so new nodes and pods can fail`,
      evidence: ['the cached Secrets of kube-system differ from the stored ones, and do not catch up'],
      steps: [restart(host, unit)],
      otherwise: [],
    }))
