import { expect, it } from 'vitest'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { watchDisks } from './disks.js'
import { failures, play } from './play.js'

// The scenarios `docker` and `conformance` run these playbooks with Docker and the real k3s.
it.each([
  ['docker', 'k3s_version=v1.34.2+k3s1', /Docker does not respond: .*docker: not found/],
  ['conformance', 'conformance_image=localhost/node-test', /the test needs a running Docker, crictl/],
])('%s.yaml refuses a host without Docker, and writes nothing', async (playbook, setting, message) => {
  const lab = openLab(ourLabDir())
  await lab.fresh('server-1')
  const touched = await watchDisks(lab, ['server-1'])
  const refused = await play(lab.inventoryPath, playbook, '--limit', 'server-1', '-e', setting)
  expect(failures(refused)).toMatch(message)
  expect(refused.code).toBe(2)
  expect(await touched()).toEqual([])
})
