import { expect, it } from 'vitest'
import { mountPoints } from '../../../runner/app/shard-job/manifests.js'
import { type Pod, stateOf } from '../../../runner/app/shard-job/pod-state.js'

const mainContainer = (state: object) => ({ containerStatuses: [{ name: 'tsplay', state }] })
const initContainer = (state: object) => ({ initContainerStatuses: [{ name: 'unpack', state }] })
const falseCondition = (type: string, more = {}) => ({ type, status: 'False', ...more })

it.each<[Pod['status'], string, string]>([
  [{}, 'waiting', 'did not start within 300 s'],
  [
    { conditions: [falseCondition('PodScheduled', { message: 'Insufficient cpu' })] },
    'waiting',
    ': Insufficient cpu',
  ],
  [initContainer({ waiting: { reason: 'ImagePullBackOff' } }), 'waiting', ': ImagePullBackOff'],
  [initContainer({ waiting: { reason: 'InvalidImageName' } }), 'gone', 'could not start: InvalidImageName'],
  [
    initContainer({ terminated: { exitCode: 1, reason: 'Error', message: 'other version\n' } }),
    'gone',
    'start: other version',
  ],
  [
    { ...initContainer({ terminated: { exitCode: 0 } }), ...mainContainer({ running: {} }) },
    'running',
    'runs',
  ],
  [
    {
      ...mainContainer({ running: {} }),
      conditions: [falseCondition('Ready'), falseCondition('ContainersReady')],
    },
    'running',
    'runs',
  ],
  [
    { ...mainContainer({ running: {} }), conditions: [falseCondition('Ready')] },
    'silent',
    'an unreachable node',
  ],
  [
    mainContainer({ terminated: { exitCode: 137, reason: 'OOMKilled' } }),
    'ended',
    'exit code 137 (OOMKilled)',
  ],
  [
    { phase: 'Failed', reason: 'Evicted', message: 'low on memory' },
    'gone',
    'failed: Evicted: low on memory',
  ],
])('a pod with %j is %s', (status, kind, text) => {
  expect(stateOf({ metadata: { name: 'p' }, ...(status && { status }) })).toMatchObject({
    kind,
    text: expect.stringContaining(text),
  })
})

const mounts = (...paths: string[]) =>
  mountPoints(paths.map((path) => ({ path, mode: 0o644, content: Buffer.of() })))

it('mount points cover all files without hiding directories that the pod needs', () => {
  expect(mounts('/home/a/x/site.yaml', '/home/a/.ssh/config', '/root/p/q', '/tmp/f', '/tmp/d/f')).toEqual([
    '/home/a',
    '/root',
    '/tmp/d',
  ])
  expect(mounts('/work/site.yaml', '/work/roles/r/f', '/etc/ssh/ssh_config', '/usr/local/etc/x/f')).toEqual([
    '/etc/ssh',
    '/usr/local/etc',
    '/work',
  ])
  for (const path of ['/site.yaml', '/etc/hosts.ini', '/usr/lib/x/f', '/dev/fd/63'])
    expect(() => mounts(path)).toThrow(`${path} cannot be sent`)
})
