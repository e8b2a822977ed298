import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { stepFunctions } from '../../../../roles/kubeadm_cluster/lib/step-functions.js'
import { temporaryFolder } from '../../../support/playbook.js'

const script = readFileSync(
  new URL('../../../../roles/kubeadm_node/files/kubelet-config.sh', import.meta.url),
  'utf8',
)

it.each([
  ['runs all upgrade phases on an agent', '', 'v1.35.0', '--pod-infra-container-image=pause', 'upgrade node'],
  [
    'skips the post-upgrade phase on v1.35.0 if the kubelet has no flags',
    '',
    'v1.35.0',
    '',
    'upgrade node --skip-phases=post-upgrade',
  ],
  [
    'runs the post-upgrade phase on later releases, even without kubelet flags',
    '',
    'v1.35.1',
    '',
    'upgrade node',
  ],
  [
    'runs only the kubelet-config phase on a server',
    'etcd',
    'v1.35.1',
    '',
    'upgrade node phase kubelet-config',
  ],
])('%s', (_, components, release, flags, command) => {
  const cwd = temporaryFolder({ 'kubeadm-flags.env': `KUBELET_KUBEADM_ARGS="${flags}"\n` })
  const program = `${stepFunctions.replace('/var/lib/kubelet/', '')}
components() { echo ${components}; }
kubeadm() { if [ "$1" = version ]; then echo ${release}; else echo "$*"; fi; }
${script}`
  const { stdout } = spawnSync('sh', ['-ec', program], { cwd, encoding: 'utf8' })
  expect(stdout).toBe(`${command} --config /etc/kubernetes/tsplay/upgrade.yaml\n`)
})
