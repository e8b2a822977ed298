import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../../support/playbook.js'

const script = resolve(import.meta.dirname, '../../../../roles/kubeadm_node/files/keep-programs.sh')

it("keeps the user's program once, and no link of tsplay", () => {
  const bin = temporaryFolder({ kubectl: 'mine' })
  symlinkSync('/opt/tsplay-kubeadm/v1.34.3/kubeadm', `${bin}/kubeadm`)
  const keep = () => `${execFileSync('sh', [script, bin, 'kubeadm', 'kubelet', 'kubectl'])}`
  expect([keep(), keep()]).toEqual([`${bin}/kubectl.before-tsplay\n`, ''])
  expect(readdirSync(bin)).toEqual(['kubeadm', 'kubectl', 'kubectl.before-tsplay'])
  expect(readFileSync(`${bin}/kubectl.before-tsplay`, 'utf8')).toBe('mine')
})
