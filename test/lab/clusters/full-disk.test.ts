import { afterAll, beforeAll, expect, it } from 'vitest'
import { onFullDisk } from '../../processes/cli/full-disk.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play, readInventory, writeInventory } from '../roles/play.js'

const lab = openLab(ourLabDir())
const host = 'server-1'
let inventory: string

beforeAll(async () => {
  await lab.fresh(host)
  const data = readInventory(lab)
  const { children, vars } = data.k3s_cluster
  children.server.hosts = { [host]: children.server.hosts[host]! }
  children.agent.hosts = {}
  delete vars.token
  inventory = writeInventory(lab, 'full-disk', data)
  expect(failures(await play(inventory, 'cluster'))).toBe('')
})
afterAll(() => lab.fresh(host))

it.each([
  ['backup -e sqlite=stop --backup-dir $PWD/full', 2, []],
  ['kubeconfig --kubeconfig $PWD/full/config', 2, []],
  ['kubeconfig --print >/dev/full', 2, []],
  ['status --status-file $PWD/full/earlier', 2, []],
  ['status --bundle $PWD/full/earlier', 2, []],
  ['status -o json >/dev/full', 2, []],
  ['plan -o json >/dev/full', 2, []],
  ['plan --out full/earlier', 1, ['earlier']],
  ['plan --markdown full/earlier', 1, ['earlier']],
  ['token --yes --save-token $PWD/full/token', 2, []],
])('tsplay %s fails on a full disk with %i, and leaves no part of a file', async (command, code, removed) => {
  const { status, stdout, stderr, changed } = await onFullDisk(`tsplay ${command} -i ${inventory}`)
  expect(stdout + stderr).toMatch(/no\s+space\s+left\s+on\s+device/i)
  expect(stdout + stderr).not.toContain('this is a bug')
  expect([status, changed]).toEqual([code, removed])
})
