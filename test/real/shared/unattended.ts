import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Cluster, isKubeadm } from '../driver/cluster.js'

/** Checks that kubectl accepts the server at an address that its certificate lacks, also after a later run. */
export async function tunnel(cluster: Cluster): Promise<void> {
  const file = join(cluster.dir, 'tunnel.yaml')
  await cluster.play('kubeconfig', `kubeconfig=${file}`, 'kubeconfig_server=https://127.0.0.9:6443')
  await cluster.play('kubeconfig', `kubeconfig=${file}`)
  const text = readFileSync(file, 'utf8')
  const kubectl = `${isKubeadm(cluster) ? '' : 'k3s '}kubectl --kubeconfig /run/tunnel.yaml get nodes 2>&1`
  const getNodes = (config: string) =>
    cluster.sh('server-1', `cat >/run/tunnel.yaml <<'END'\n${config}\nEND\n${kubectl}; rm /run/tunnel.yaml`)
  assert.match(await getNodes(text), /server-1 +Ready/)
  assert.match(await getNodes(text.replace(/.*tls-server-name.*\n/, '')), /x509.*not 127\.0\.0\.9/)
}

/** Restores the copy of a scheduled backup into a new cluster. */
export async function copiedBackup(cluster: Cluster): Promise<void> {
  await cluster.kubectl('create secret generic copied --from-literal=a=b')
  cluster.set({
    cluster_backup_interval: '7d',
    cluster_backup_command: 'test -n "$STORE_KEY"; tar -C "$1" -czf /srv/copy.tgz .',
    cluster_backup_credentials: { STORE_KEY: 'key-of-the-store' },
  })
  await cluster.play('cluster')
  await cluster.sh(
    'server-1',
    'systemctl start tsplay-backup && ! zcat /srv/copy.tgz | grep -aq key-of-the-store',
  )
  const copy = mkdtempSync(join(cluster.dir, 'copy-'))
  const { root } = cluster.lab.hosts.find(({ name }) => name === 'server-1')!
  execFileSync('tar', ['-xzf', `${root}/srv/copy.tgz`, '-C', copy])
  await cluster.play('reset', cluster.confirmation)
  assert.equal(await cluster.sh('server-1', 'grep -rl key-of-the-store /etc || true'), '')
  await cluster.play('cluster')
  await cluster.play('restore', `backup=${copy}`, `confirm=${cluster.vars.cluster_context}`)
  assert.match(await cluster.kubectl('get secret copied -o yaml'), /a: Yg==/)
  cluster.set({ cluster_backup_interval: undefined, cluster_backup_command: undefined })
}

export async function expiringCertificate(cluster: Cluster): Promise<void> {
  const file = `${isKubeadm(cluster) ? '/etc/kubernetes/pki' : '/var/lib/rancher/k3s/server/tls'}/short.crt`
  await cluster.sh(
    'server-1',
    `openssl req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=a -days 9 -out ${file}`,
  )
  assert.match(await cluster.play('cluster', '--check'), /certificates on server-1 expire soon/)
  await cluster.sh('server-1', `rm ${file}`)
}

/** A pod without a controller fails the drain of the named node. */
export async function forcedReboot(cluster: Cluster): Promise<void> {
  await cluster.kubectl(`run bare --image=none --overrides='{"spec":{"nodeName":"agent-1"}}'`)
  await cluster.onAll('touch /run/same-boot')
  await cluster.refuses(
    ['drain-failed', 'no controller', 'default/bare'],
    'reboot',
    '--node=agent-1',
    '--drain',
  )
  await cluster.play('reboot', '--node=agent-1', '--force-drain')
  assert.deepEqual(
    await cluster.onAll('find /run -maxdepth 1 -name same-boot'),
    cluster.hosts.map((host) => (host === 'agent-1' ? '' : '/run/same-boot')),
  )
  await cluster.kubectl('delete pod bare --force')
}
