import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { sha256 } from '../../../runner/expression/helpers/text.js'
import { openBundle } from '../../support/bundle.js'
import { allReports, assertNoMarkers, k3sSecrets, kubeadmSecrets } from '../../support/planted-secrets.js'
import { k3sHosts } from '../k3s/hosts.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { readInventory, writeInventory } from '../roles/play.js'
import { run } from '../run.js'

const lab = openLab(ourLabDir())
const k3s = k3sHosts(lab)
const address = k3s.address('server-1')
const folder = join(lab.dir, 'outputs')
const freshHosts = () => Promise.all(['server-1', 'agent-1'].map((host) => lab.fresh(host)))
const { vars: login, children } = readInventory(lab).k3s_cluster

/** Runs the program with all reports, and saves its own output next to them. */
async function tsplay(name: string, exitCode: number, ...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await run(
    process.execPath,
    [program, ...words, ...(name === 'init' ? ['-vv'] : allReports(folder, name))],
    {
      timeoutMs: 280_000,
    },
  )
  writeFileSync(join(folder, `${name}.txt`), stdout + stderr)
  expect(code, (stdout + stderr).slice(-3000)).toBe(exitCode)
  return stdout + stderr
}

const inventory = (vars: Record<string, unknown>): string =>
  `--inventory=${writeInventory(lab, 'secrets', {
    k3s_cluster: {
      children: {
        server: { hosts: { 'server-1': children.server.hosts['server-1']! } },
        agent: { hosts: { 'agent-1': children.agent.hosts['agent-1']! } },
      },
      vars: { ...login, ...vars },
    },
  })}`

beforeAll(async () => {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  await freshHosts()
})
afterAll(freshHosts)

// The step `secrets` of test/real/kubeadm covers a running cluster.
it('shows no secret in the plan of a new kubeadm cluster', async () => {
  // Check mode runs none of the programs.
  const release = join(lab.dir, 'placeholders/v1.34.3', process.arch === 'x64' ? 'amd64' : process.arch)
  mkdirSync(release, { recursive: true })
  for (const name of ['kubeadm', 'kubelet', 'kubectl']) {
    writeFileSync(join(release, name), name)
    writeFileSync(join(release, `${name}.sha256`), sha256(name))
  }
  const vars = {
    ...kubeadmSecrets(1, address),
    ...{ distribution: 'kubeadm', kubeadm_version: 'v1.34.3', kubeadm_pod_network: 'bridge' },
    ...{ k3s_version: undefined, server_config_yaml: undefined, agent_config_yaml: undefined },
    airgap_dir: join(lab.dir, 'placeholders'),
    kubeadm_kubelet_args: { 'api-key': 'PLANT1kubelet' },
    kubeadm_mirror: `https://PLANT1mirror@${address}`,
  }
  expect(await tsplay('kubeadm', 0, inventory(vars), 'cluster.yaml', '--check')).toMatch(
    /name: LICENSE\n.*value: \*\*\*/,
  )
  assertNoMarkers(folder)
})

it('shows no secret of a k3s cluster or its inventory in any output', async () => {
  const first = inventory(k3sSecrets(1, address))
  await tsplay('create', 0, first, 'cluster.yaml', '--output=jsonl')
  expect((await k3s.sh('server-1', 'grep -r PLANT1s3proxy /etc/rancher/k3s')).code).toBe(0)

  const flags = '--etcd-s3-secret-key PLANT1flag --kube-apiserver-arg=oidc-client-secret=PLANT1arg'
  const withFlags = inventory({ ...k3sSecrets(1, address), extra_server_args: flags })
  expect(await tsplay('flags', 2, withFlags, 'cluster.yaml')).toContain(
    '--etcd-s3-secret-key, --kube-apiserver-arg',
  )
  expect((await k3s.sh('server-1', 'grep -rl -e PLANT1flag -e PLANT1arg /etc')).text).toBe('')
  // Another installer or an earlier release may have written them.
  await k3s.sh(
    'server-1',
    `sed -i 's/^ExecStart=.*/& ${flags}/' /etc/systemd/system/k3s.service && systemctl daemon-reload`,
  )

  // From here on, the markers of the first round are only on the hosts.
  const second = inventory({ ...k3sSecrets(2, address), k3s_disable: ['servicelb'] })
  const plan = await tsplay('check', 0, second, 'cluster.yaml', '--check')
  expect(plan).toContain('disable: (not set) → servicelb')
  expect(plan).toContain('MYSQL_PWD: *** → ***')
  expect(plan).toMatch(/"values\.round",\s+"before": "1",\s+"after": "2"/)
  expect(plan).toMatch(/"values\.auth\.password"\s+\}/)
  const leak = 'PLANT0token-0123456789 PLANT1mysql PLANT1s3key PLANT1session PLANT1registry'
  await k3s.sh('agent-1', `{ seq -f %0200g 3000; echo refused ${leak}; } >/var/log/crio.log`)
  const files = `--extra-vars=status_file=${folder}/status.json bundle=${folder}/bundle.tar.gz`
  const events = await tsplay('status', 0, second, 'status.yaml', files, '--output=jsonl')
  expect(events).toMatch(/kube_evidence.*"evidence":"\*{3}"/)
  const bundle = openBundle(`${folder}/bundle.tar.gz`)
  expect(bundle['hosts/server-1/settings/etc/rancher/k3s/config.yaml']).toContain('etcd-s3-session-token: ')
  expect(bundle['hosts/agent-1/versions.txt']).toMatch(/Debian.*k3s version/s)
  expect(bundle['hosts/agent-1/logs/var/log/crio.log']).toMatch(/^(\d{200}\n){1303}refused( \*{3}){5}\n$/)

  const described = join(folder, 'described.yaml')
  const ssh = [
    `--private-key=${login.ansible_ssh_private_key_file}`,
    `--ssh-common-args=${login.ansible_ssh_common_args}`,
  ]
  await tsplay('init', 0, 'init', `--from=debian@${address}`, ...ssh, described)
  expect(readFileSync(described, 'utf8')).toContain('MYSQL_PWD')

  await tsplay('change', 0, second, 'cluster.yaml', '--output=jsonl')

  const url = `http://bob:PLANT3url@${address}:1/a.yaml?token=PLANT3query`
  await tsplay(
    'download',
    2,
    inventory({ ...k3sSecrets(2, address), cluster_manifests: [url] }),
    'addons.yaml',
  )
  await tsplay(
    'type',
    1,
    inventory({ extra_install_envs: ['A=PLANT3type'], token: ['PLANT3list'] }),
    'cluster.yaml',
  )
  assertNoMarkers(folder)
})
