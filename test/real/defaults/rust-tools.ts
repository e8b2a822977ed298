import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { Lab } from '../../lab/lab.js'
import { runOrThrow } from '../../lab/run.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { reset } from '../k3s/operations.js'

const password = 'the sudo password'

const script = `set -e
export DEBIAN_FRONTEND=noninteractive
sed -n 's/ trixie / forky /p' /etc/apt/sources.list >/etc/apt/sources.list.d/forky.list
apt-get -qq update
apt-get -qq install -y --no-install-recommends rust-coreutils/forky sudo-rs/forky nftables >&2
ln -sf /usr/lib/cargo/bin/sudo /usr/lib/cargo/bin/coreutils/* /usr/bin/
echo 'debian:${password}' | chpasswd
echo 'debian ALL=(ALL) ALL' >/etc/sudoers.d/debian
sudo --version 2>&1
stat --version`

/** Gives the hosts sudo-rs with a password, and the coreutils of uutils, as Ubuntu 26.04 has them. */
export async function installRustTools(lab: Lab, hosts: readonly string[]): Promise<void> {
  for (const host of hosts) {
    await lab.fresh(host, 13)
    const { stdout, stderr } = await lab.exec(host, script, 'root')
    assert.match(stdout, /sudo-rs .*uutils/s, stdout + stderr)
    assert.notEqual((await lab.exec(host, 'sudo -n true')).code, 0)
    console.log(`${host}: ${stdout}`)
  }
}

export async function createWithRustTools(cluster: ExampleCluster): Promise<void> {
  cluster.set({ ansible_become_password: password })
  await cluster.play('cluster')
  await cluster.changesNothing('cluster')
  await eventually(() => cluster.play('status', 'strict=true'))
  const words = ['status.yaml', '-e', 'ansible_become_user=missing', '--output=jsonl']
  const { stdout } = await cluster.tsplay(words, { exitCodes: [2, 4] })
  // The code alone would also fit a message of sudo-rs that tsplay does not recognize.
  assert.match(stdout, /"code":"connect-become".*become user missing does not exist/)
}

export async function bundleAndReset(cluster: ExampleCluster): Promise<void> {
  const bundle = join(cluster.dir, 'bundle.tar.gz')
  await cluster.play('status', `bundle=${bundle}`)
  const content = await runOrThrow('tar', ['-xzOf', bundle])
  const token = await cluster.sh('server-1', 'cut -d : -f 4 /var/lib/rancher/k3s/server/token')
  for (const text of ['Written by tsplay', 'level=info', 'coredns']) assert.ok(content.includes(text), text)
  for (const secret of [token, password]) assert.ok(!content.includes(secret), 'a secret is in the bundle')
  await reset(cluster)
}
