import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { failures, play } from '../roles/play.js'

const lab = openLab(ourLabDir())
const fatal = 'level=error msg="Shutdown request received: kubelet exited: unknown flag: --no-such-flag"'
const noise = 'level=error msg="Sending HTTP/2.0 503 response: starting"\n'.repeat(120)
/** Advances by a minute on each call, so a wait ends before its timeout by the controller's clock. */
const fastDate = `#!/bin/sh
echo >>/tmp/clock/calls
echo $(($(wc -l </tmp/clock/calls) * 60))
`

afterAll(() => lab.fresh('agent-1'))

it('a crash loop is detected after a wait that ends before its timeout', async () => {
  const tasks = [
    { file: { path: '/tmp/clock', state: 'directory' } },
    { copy: { content: fastDate, dest: '/tmp/clock/date', mode: '0755' } },
    { copy: { content: `${fatal}\n${noise}${fatal}\n${noise}`, dest: '/tmp/clock/log' } },
    { shell: 'systemd-run --wait --unit crashing sh -c "cat /tmp/clock/log; sleep 1" && journalctl --sync' },
    {
      import_role: { name: 'k3s_service', tasks_from: 'watch' },
      environment: { PATH: '/tmp/clock:/usr/bin:/bin' },
    },
  ]
  const playbook = join(lab.dir, 'crash-loop.yaml')
  writeFileSync(playbook, stringify([{ hosts: 'agent-1', become: true, roles: ['k3s_cluster'], tasks }]))
  const vars = {
    k3s_unit: 'crashing',
    kube_kubectl: '/bin/false',
    kube_since: 1,
    kube_turn: { wait: { host: 'agent-1', until: { api: true } } },
  }
  const played = await play(lab.inventoryPath, playbook, '-e', JSON.stringify(vars))
  expect(failures(played)).toContain('crashing.service ends after each start')
})
