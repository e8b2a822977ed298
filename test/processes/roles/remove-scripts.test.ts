import { execFileSync } from 'node:child_process'
import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'
import { findShell } from '../../support/tools.js'

const files = fileURLToPath(new URL('../../../roles/k3s_cluster/files/', import.meta.url))
const shells = [['dash'], ['bash'], ['busybox', 'ash']].filter(([name]) => findShell(name!))

/** A fake k3s with one NAME.node file per node. It appends each `kubectl` call to `log`. */
const k3s = `#!/bin/sh
cd "$(dirname "$0")" || exit 1
echo "$*" >>log
shift
if [ -e elects ]; then
  rm elects
  echo 'Error from server: etcdserver: leader changed' >&2
  exit 1
fi
node() { for word; do case $word in *.node) ;; -*) ;; *) [ -e "$word.node" ] && echo "$word" && return ;; esac; done; return 1; }
case "$1 $2" in
  'get node') if [ -e "$3.node" ]; then cat "$3.node"; else echo "Error from server (NotFound): nodes \\"$3\\" not found" >&2; exit 1; fi ;;
  create*) cat >created; echo 'present true- - -' >edge.node ;;
  annotate*) if [ -e refuses ]; then rm refuses; else name=$(node "$@") && echo 'present true- done- -' >"$name.node"; fi ;;
  'delete node') rm -f "$3.node" ;;
esac
`

function run(
  shell: readonly string[],
  script: string,
  args: readonly string[],
  given: Record<string, string>,
) {
  const dir = temporaryFolder({ k3s, ...given })
  chmodSync(join(dir, 'k3s'), 0o755)
  const [program = 'sh', ...first] = shell
  const stdout = execFileSync(program, [...first, files + script, join(dir, 'k3s'), ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const read = (name: string) => readFileSync(join(dir, name), 'utf8')
  return { lines: stdout.trim().split('\n'), read, calls: read('log').trim().split('\n') }
}

describe.each(shells)('in %s', (...shell) => {
  it('creates a Node for an agentless server, so that k3s removes its etcd member', () => {
    const { lines, read, calls } = run(shell, 'remove.sh', ['5', 'edge=edge-0a1b2c3d=fd00::2'], {})
    expect(lines).toEqual(['gone edge'])
    expect(JSON.parse(read('created'))).toMatchObject({
      kind: 'Node',
      metadata: {
        name: 'edge',
        labels: { 'node-role.kubernetes.io/etcd': 'true' },
        annotations: {
          'etcd.k3s.cattle.io/node-name': 'edge-0a1b2c3d',
          'etcd.k3s.cattle.io/node-address': 'fd00::2',
        },
      },
    })
    const order = ['create', 'annotate', 'delete node'].map((verb) =>
      calls.findIndex((call) => call.startsWith(`kubectl ${verb}`)),
    )
    expect(order).toEqual([...order].sort((a, b) => a - b))
    expect(order[0]).toBeGreaterThan(0)
  })

  it('retries a member removal that etcd refused', () => {
    const given = { 's1.node': 'present true- - -', refuses: '' }
    const { lines, calls } = run(shell, 'remove.sh', ['5', 's1'], given)
    expect(lines).toEqual(['gone s1'])
    expect(calls.filter((call) => call.includes('annotate'))).toHaveLength(2)
  })

  it('retries API calls during an etcd leader election', () => {
    const given = { 's1.node': 'present true- - -', elects: '' }
    expect(run(shell, 'remove.sh', ['5', 's1'], given).lines).toEqual(['gone s1'])
  })

  it('removes an agent without touching etcd, and reports a missing node as absent', () => {
    const { lines, calls } = run(shell, 'remove.sh', ['5', 'a1', 'a2'], { 'a1.node': 'present - - -' })
    expect(lines).toEqual(['gone a1', 'absent a2'])
    expect(calls.filter((call) => call.includes('annotate'))).toEqual([])
  })
})
