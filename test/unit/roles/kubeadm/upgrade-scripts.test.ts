import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { stepFunctions } from '../../../../roles/lib/kubeadm/step-functions.js'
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

it.each([
  ['[ERROR CreateJob]', 2, 3, 0],
  ['[ERROR CreateJob]', 9, 5, 1],
  ['[ERROR ImagePull]', 2, 1, 1],
])(
  'upgrade.sh retries only after a failed health check: %s, %d failures',
  (error, failures, attempts, status) => {
    const cwd = temporaryFolder({ log: '' })
    const path = new URL('../../../../roles/kubeadm_node/files/upgrade.sh', import.meta.url)
    const stubbedCommands =
      'wait_until wait_for_leaders wait_for_components forget_manifests keep_manifests rm'.split(' ')
    const program = `${stubbedCommands.map((name) => `${name}() { :; }`).join('\n')}
request_limit=30
upgrade() { echo '${error}' >>log; [ "$(wc -l <log)" -gt ${failures} ]; }
${readFileSync(path, 'utf8').replace('/run/tsplay-kubeadm/', '')}`
    expect(spawnSync('sh', ['-ec', program], { cwd }).status).toBe(status)
    expect(readFileSync(`${cwd}/log`, 'utf8')).toBe(`${error}\n`.repeat(attempts))
  },
)
