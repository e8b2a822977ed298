import { describe, expect, it } from 'vitest'
import { shellNames } from '../../lab/modules/shells.js'
import { withPrograms } from './fake-programs.js'

const etcd = { 'node-role.kubernetes.io/etcd': 'true' }
const nodeText = (labels = {}, annotations = {}) =>
  JSON.stringify({ metadata: { name: 'any', labels, annotations } })

/** A fake kubectl with one NAME.node file per node. It appends each call to `log`. */
const kubectl = `echo "$*" >>log
if [ -e elects ]; then
  rm elects
  echo 'Error from server: etcdserver: leader changed' >&2
  exit 1
fi
case "$1 $2" in
  'get --raw') name=\${3#*name%3D}; echo "{\\"items\\":[$(cat "\${name%%&*}.node" 2>/dev/null)]}" ;;
  create*) tee created >edge.node ;;
  patch*) if [ -e refuses ]; then rm refuses; elif [ ! -e holds ]; then cp removed "$3.node"; fi ;;
  'delete nodes') [ ! -e forbids ] || { echo 'error: forbidden' >&2; exit 1; }; rm "$3.node" ;;
esac`

async function leave(shell: string, nodes: object[], files: Record<string, string>, more = {}) {
  const removed = nodeText(etcd, { 'etcd.k3s.cattle.io/removed-node-name': 'done' })
  const { run, read } = withPrograms({ kubectl }, { removed, ...files }, shell)
  const result = await run('k3s_leave', { nodes: nodes.map((node) => ({ member: null, ...node })), ...more })
  const calls = read('log').trim().split('\n')
  const changes = calls.filter((call) => !call.startsWith('get')).map((call) => call.split(' ', 2).join(' '))
  return { outcomes: result.nodes, calls, changes, read }
}

describe.each(shellNames)('in %s', (shell) => {
  it('creates a Node for an agentless server, so that k3s removes its etcd member', async () => {
    const member = { name: 'edge-0a1b2c3d', address: 'fd00::2' }
    const { outcomes, changes, read } = await leave(shell, [{ name: 'edge', member }], {})
    expect(outcomes).toEqual([{ name: 'edge', outcome: 'gone', reason: null }])
    expect(JSON.parse(read('created'))).toMatchObject({
      kind: 'Node',
      metadata: {
        name: 'edge',
        labels: etcd,
        annotations: {
          'etcd.k3s.cattle.io/node-name': member.name,
          'etcd.k3s.cattle.io/node-address': 'fd00::2',
        },
      },
    })
    expect(changes).toEqual(['delete secrets', 'create -f', 'patch nodes', 'delete nodes', 'delete secrets'])
  })

  it('retries API calls during an etcd leader election', async () => {
    const { outcomes } = await leave(shell, [{ name: 's1' }], { 's1.node': nodeText(etcd), elects: '' })
    expect(outcomes).toMatchObject([{ outcome: 'gone' }])
  })
})

it('retries a member removal that etcd refused', async () => {
  const { outcomes, changes } = await leave('dash', [{ name: 's1' }], {
    's1.node': nodeText(etcd),
    refuses: '',
  })
  expect(outcomes).toMatchObject([{ outcome: 'gone' }])
  expect(changes.filter((change) => change === 'patch nodes')).toHaveLength(2)
})

it('keeps a server whose member stays, takes its request back, and goes on with the next node', async () => {
  const files = { 's1.node': nodeText(etcd), 'a1.node': nodeText(), holds: '' }
  const { outcomes, calls } = await leave('dash', [{ name: 's1' }, { name: 'a1' }], files, {
    member_timeout: 0.5,
  })
  expect(outcomes).toMatchObject([
    { outcome: 'kept', reason: 'its etcd member was not removed within 0.5 s' },
    { outcome: 'gone' },
  ])
  expect(calls.findLast((call) => call.includes('s1'))).toContain('"etcd.k3s.cattle.io/remove":null')
})

it('removes an agent without touching etcd, and reports a missing node as absent', async () => {
  const { outcomes, changes } = await leave('dash', [{ name: 'a1' }, { name: 'a2' }], {
    'a1.node': nodeText(),
  })
  expect(outcomes).toMatchObject([{ outcome: 'gone' }, { outcome: 'absent' }])
  expect(changes).not.toContain('patch nodes')
})

it('keeps the password of a node that stays, and the token of a joining agent', async () => {
  const files = { 'a1.node': nodeText(), forbids: '' }
  const { outcomes, changes } = await leave('dash', [{ name: 'a1' }], files, { joining_agent: 'a1' })
  expect(outcomes).toMatchObject([{ outcome: 'kept', reason: 'error: forbidden' }])
  expect(changes).toEqual(['delete nodes'])
})
