import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { k3sHosts } from '../k3s/hosts.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { runOn } from './converge.js'
import type { LabModuleHost } from './hosts.js'
import { connectWithShell, shellNames } from './shells.js'

// Tests the scripts of the Docker modules under each shell, with a fake docker. test/real/machines uses real Docker.
let lab: Lab
let host: LabModuleHost

/** A fake docker in which cluster `a` has a running server and a new agent never registers. */
const docker = `#!/bin/sh
case $* in
  ps*) echo 'a-server-1|running|a|' ;;
  'network ls'*) echo a ;;
  'network inspect'*) cat /root/network ;;
  *'/server/token') echo the-token ;;
  *'/nodes/a-agent-1') exit 1 ;;
  inspect*) echo 0 ;;
  logs*) echo 'the last line' ;;
  run*) printf '%s\\n' "$K3S_TOKEN" "$@" >/root/given ;;
  rm*) echo "$*" >/root/given ;;
esac
`
const settings = {
  image: 'k3s:1',
  servers: 1,
  address: 'host',
  port: 1,
  publish: [],
  server_args: [],
  agent_args: ["it's $a"],
  run_args: [],
}
const labels = { 'tsplay.k3s.cluster': 'a', 'tsplay.k3s.settings': JSON.stringify(settings) }
const readDockerArguments = async () => (await lab.exec('server-1', 'sudo cat /root/given')).stdout

beforeAll(async () => {
  lab = openLab(ourLabDir())
  await lab.fresh('server-1')
  const { write } = k3sHosts(lab)
  write('server-1', '/usr/local/bin/docker', docker, 0o755)
  write(
    'server-1',
    '/root/network',
    JSON.stringify([{ Labels: labels, IPAM: { Config: [{ Subnet: '192.0.2.0/24' }] } }]),
  )
})
afterAll(() => lab.fresh('server-1'))

describe.each(shellNames)('under %s', (shell) => {
  beforeAll(async () => {
    host = await connectWithShell(lab, 'server-1', shell)
  })
  afterAll(() => host.close())

  test('k3s_docker_cluster passes the token in the environment and times out', async () => {
    const args = { cluster: { name: 'a', agents: 1 }, timeout: 1 }
    await expect(runOn(host, 'k3s_docker_cluster', args, true)).rejects.toThrow(
      /a-agent-1: .* within 1 s.*\nthe last line/,
    )
    const [token, ...words] = (await readDockerArguments()).trimEnd().split('\n')
    expect([token, words.at(-1), words.join().includes('the-token')]).toEqual(['the-token', "it's $a", false])
  })

  test('k3s_docker_remove removes containers with their volumes', async () => {
    await runOn(host, 'k3s_docker_remove', { name: 'a' }, true)
    expect(await readDockerArguments()).toBe('rm --force --volumes a-server-1\n')
  })

  test('node_conformance_host lists the missing requirements', () =>
    expect(runOn(host, 'node_conformance_host', {}, true)).rejects.toThrow(
      /needs crictl, a running service kubelet/,
    ))
})
