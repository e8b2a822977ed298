import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { heartbeatFunction } from '../../../roles/lib/k3s/service/heartbeat.js'
import { temporaryFolder } from '../../support/playbook.js'

const old = '2020-01-01T00:00:00Z'
const ready = { type: 'Ready', status: 'False', lastHeartbeatTime: old, lastTransitionTime: old }
const node = { metadata: { resourceVersion: '7' }, status: { conditions: [ready] } }

/** Calls the function five times, and returns the objects that it has written. */
function writes({ name = 'agent-1', hasFlannel = true, status = 0 }): object[] {
  const cwd = temporaryFolder({ node: JSON.stringify(node), ...(hasFlannel && { 'subnet.env': '' }) })
  const script = `node=${name} binary=k3s data_dir=.
k3s() { if [ "$4" = get ]; then cat node; else cat >>written; return ${status}; fi; }
${heartbeatFunction.replace('/run/flannel/', '')}
for _ in 1 2 3 4 5; do renew_heartbeat; done`
  execFileSync('sh', ['-c', script], { cwd })
  const text = existsSync(`${cwd}/written`) ? readFileSync(`${cwd}/written`, 'utf8') : ''
  return text.split('\n').flatMap((line) => (line ? JSON.parse(line) : []))
}

it('changes only the time of the heartbeat, once', () => {
  const conditions = [{ ...ready, lastHeartbeatTime: expect.not.stringContaining(old) }]
  expect(writes({})).toEqual([{ ...node, status: { conditions } }])
})

it('gives up after three rejected writes', () => {
  expect(writes({ status: 1 })).toHaveLength(3)
})

it('writes nothing for an existing node, or before flannel runs', () => {
  expect([writes({ name: '' }), writes({ hasFlannel: false })]).toEqual([[], []])
})
