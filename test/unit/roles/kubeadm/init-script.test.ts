import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../../support/playbook.js'

const script = readFileSync(new URL('../../../../roles/kubeadm_node/files/init.sh', import.meta.url), 'utf8')

/**
 * Runs init.sh in an empty directory. The first `failures` calls of kubeadm fail with `message`.
 * A running kubelet creates a deleted file again, on which kubeadm fails.
 */
function run(message: string, failures: number) {
  const functions = `cd() { :; }; components() { :; }; wait_for_components() { :; }
install_signed() { :; }; keep_manifests() { echo done; }
systemctl() { [ "$*" != 'stop kubelet' ] || command rm -f running; }
rm() { command rm "$@"; [ ! -e running ] || : >scheduler.conf; }
kubeadm() { [ ! -e scheduler.conf ] || return 1; : >running; echo init | tee -a calls; [ "$(wc -l <calls)" -gt ${failures} ] || { echo "$message" >&2; return 1; }; }
`
  const options = { cwd: temporaryFolder(), env: { ...process.env, message }, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync('sh', ['-ec', functions + script, 'sh', '', 'plain'], options)
  return { status, lines: stdout.trim().split('\n').join(), stderr }
}

const connectionError =
  'error execution phase upload-config/kubelet: Patch "https://192.0.2.5:8443/api": unexpected EOF'

it('retries kubeadm init at most twice after a closed connection', () => {
  expect(run(connectionError, 1)).toMatchObject({ status: 0, lines: 'init,init,done' })
  expect(run(connectionError, 3)).toMatchObject({ status: 1, lines: 'init,init,init' })
})

it('does not retry kubeadm init after other errors', () => {
  const message = 'error execution phase preflight: port 6443 is in use'
  expect(run(message, 1)).toEqual({ status: 1, lines: 'init', stderr: `${message}\n` })
})
