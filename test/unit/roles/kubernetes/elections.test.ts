import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { k8sManifest } from '../../../../roles/kube_common/library/k8s_manifest.js'
import { k8sNode } from '../../../../roles/kube_common/library/k8s_node.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { needsTools } from '../../../support/tools.js'

/** A fake kubectl that fails once per line of the file `fails`, and then succeeds. */
const kubectl = `#!/bin/sh
cd "$(dirname "$0")" || exit 1
echo "$1" >>log
[ "$1" != apply ] || cat >applied
if [ -s fails ]; then
  head -n 1 fails >&2
  sed -i 1d fails
  exit 1
fi
case $1 in
  get) echo '{ "items": [{ "metadata": { "name": "agent-1" }, "spec": {} }] }' ;;
  patch) echo '{ "metadata": { "name": "agent-1" }, "spec": { "unschedulable": true } }' ;;
  *) echo "$1 done" ;;
esac
`
const leaderChangedError = 'Error from server: etcdserver: leader changed\n'
const definition = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { it: "isn't\\n" } }

describe.each([['dash'], ['bash'], ['busybox ash']])('during an etcd leader election, in %s', (shell) => {
  needsTools(shell.split(' ')[0]!)
  const setUpKubectl = (fails: string) => {
    const folder = temporaryFolder({ kubectl, fails })
    chmodSync(join(folder, 'kubectl'), 0o755)
    const read = (name: string) => readFileSync(join(folder, name), 'utf8')
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text)
    return { kubectl: join(folder, 'kubectl'), read, write, folder }
  }
  const host = () => localHost(shell.split(' '))

  it('retries reading and changing a node', async () => {
    const api = setUpKubectl(leaderChangedError)
    const args = k8sNode.args.parse({ name: 'agent-1', schedulable: false, kubectl: api.kubectl })
    const state = await k8sNode.probe(host(), args)
    expect(state.node?.name).toBe('agent-1')
    const change = k8sNode.diff(args, state)
    api.write('fails', leaderChangedError)
    expect(await k8sNode.apply?.(host(), args, change!)).toMatchObject({ node: { unschedulable: true } })
    expect(api.read('log')).toBe('get\nget\npatch\npatch\n')
  })

  it('retries applying objects with the same input', async () => {
    const api = setUpKubectl('')
    const args = k8sManifest.args.parse({ definition, kubectl: api.kubectl })
    const change = k8sManifest.diff(args, [
      { object: definition, live: undefined, strategy: { verb: 'apply' }, changed: true },
    ])
    api.write('fails', leaderChangedError)
    expect(await k8sManifest.apply?.(host(), args, change!)).toEqual({ stdout_lines: ['apply done'] })
    expect(JSON.parse(api.read('applied'))).toEqual(definition)
    expect(api.read('log')).toBe('apply\napply\n')
  })

  it('fails immediately on other errors and reports the kubectl output', async () => {
    const api = setUpKubectl('error: forbidden\n')
    const args = k8sNode.args.parse({ name: 'agent-1', kubectl: api.kubectl })
    await expect(k8sNode.probe(host(), args)).rejects.toThrow('error: forbidden')
    expect(api.read('log')).toBe('get\n')
    expect(existsSync(join(api.folder, 'applied'))).toBe(false)
  })
})
