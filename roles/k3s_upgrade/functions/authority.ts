import { pure } from 'tsplay'
import { type Reason, refusal, withCode } from 'tsplay/kit'
import { hasChange } from 'tsplay/roles/lib/cluster/releases.js'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import { bundleProblem } from 'tsplay/roles/lib/pki/authorities.js'
import { certificatesIn } from 'tsplay/roles/lib/pki/pem.js'

const strictSince = ['v1.34.12+k3s1', 'v1.35.9+k3s1', 'v1.36.5+k3s1', 'v1.37.1+k3s1']

/** Whether an upgrade leads to a release that checks the chain in server-ca.crt, from one that does not. */
export const k3sBeginsCheckingChain = pure(
  (from: Text, to: Text): boolean =>
    from !== null && to !== null && !hasChange(from, strictSince) && hasChange(to, strictSince),
)

/** Returns the refusal of such an upgrade, for the server-ca.crt of a node. */
export const k3sChainProblems = pure((pem: string, release: Text): Reason[] => {
  const problem = pem === '' ? undefined : bundleProblem(certificatesIn('server-ca.crt', pem))
  if (problem === undefined) return []
  const remedy = {
    text: 'First install a server-ca.crt with a whole chain whose certificates all have keyCertSign',
    command: 'certificates',
    options: { ca_dir: 'DIRECTORY' },
  }
  return [withCode('unsupported-change', refusal(`${problem}, so k3s ${release} would not start`, remedy))]
})
