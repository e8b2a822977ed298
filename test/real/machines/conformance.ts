import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { parseK3s } from '../../lab/k3s-releases.js'
import { arch, repository } from '../../lab/kubeadm/images.js'
import { kubeadmReleases } from '../../lab/kubeadm/releases.js'
import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { changesNothing, installDocker, runWith, type Steps, singleHostArgs } from './hosts.js'

const host = 'server-1'
const image = 'localhost:5999/node-test:lab'

const pod = (name: string, image: string) =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      hostNetwork: true,
      terminationGracePeriodSeconds: 1,
      containers: [{ name, image: `${repository}/${image}` }],
    },
  })

/** A stub with the interface of the upstream node test. It leaves behind an image and a static pod, which the kubelet runs. */
const stubTestScript = `#!/bin/sh
echo "$FOCUS,$SKIP,$TEST_ARGS" >/var/result/given
mkdir /var/result/logs && echo report >/var/result/logs/junit.xml
[ "$FOCUS" != None ] || { echo 'Ran 0 of 2 Specs in 0.1 seconds'; exit 0; }
chroot /rootfs /usr/bin/ctr -n k8s.io images import /var/lib/lab/busybox.tar
echo '${pod('left', 'busybox:lab')}' >/etc/test-pods/left.json
until chroot /rootfs /usr/local/bin/crictl ps | grep left; do sleep 1; done
[ "$FOCUS" != Slow ] || exec sleep 600
echo 'Ran 2 of 2 Specs in 1.0 seconds'
[ "$FOCUS" != Failing ] || { echo 'FAIL! -- 1 Passed | 1 Failed | 0 Pending | 0 Skipped'; exit 1; }
echo 'SUCCESS! -- 2 Passed | 0 Failed | 0 Pending | 0 Skipped'
`

const files = {
  '/var/lib/lab/root/test': stubTestScript,
  '/etc/test-pods/own.json': pod('own', 'pause:3.10'),
  '/etc/crictl.yaml': 'runtime-endpoint: unix:///run/containerd/containerd.sock',
  '/etc/containerd/config.toml': `version = 2
[plugins."io.containerd.grpc.v1.cri"]
  restrict_oom_score_adj = true
  sandbox_image = "${repository}/pause:3.10"`,
  '/etc/test-kubeconfig': JSON.stringify({
    clusters: [{ name: 'test', cluster: { server: 'http://localhost:8080' } }],
    contexts: [{ name: 'test', context: { cluster: 'test' } }],
    'current-context': 'test',
  }),
  '/etc/test-kubelet.yaml': JSON.stringify({
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    staticPodPath: '/etc/test-pods',
    failSwapOn: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'nodefs.available': '0%', 'imagefs.available': '0%' },
  }),
  '/etc/systemd/system/kubelet.service':
    '[Service]\nExecStart=/var/lib/lab/kubelet --config /etc/test-kubelet.yaml --kubeconfig=/etc/test-kubeconfig',
}

/** Sets up the host. Uses the crictl bundled with k3s, because Debian does not package it. */
const setUp = `set -e
cd /var/lib/lab
chmod +x kubelet k3s
./k3s --data-dir "$PWD/unpacked" crictl --version
ln -s "$PWD/unpacked/data/current/bin/k3s" /usr/local/bin/crictl
mkdir root/bin && cp /bin/busybox root/bin && chroot root /bin/busybox --install -s /bin
tar -C root -c . | docker import -c 'ENTRYPOINT ["/test"]' -c 'ENV FOCUS=focus SKIP=skip' - ${image}
systemctl restart containerd
ctr -n k8s.io images import pause.tar
systemctl daemon-reload
systemctl start kubelet`

const command = (cluster: Cluster, vars: object) => [
  ...singleHostArgs(cluster, host),
  ...['conformance.yaml', '-e', JSON.stringify({ conformance_image: image, ...vars })],
]
const play = (cluster: Cluster, code: number, vars: object, ...options: string[]) =>
  runWith(cluster, code, ...command(cluster, vars), ...options)

const hostState = (cluster: Cluster) =>
  cluster.sh(
    host,
    'docker ps -aq; docker images -q; crictl pods -q; crictl images -q; ls /etc/test-pods /var/lib; systemctl is-active kubelet',
  )

/** Asserts that `run` saves the results and leaves the host unchanged. Returns the image's parameters. */
async function expectResults(cluster: Cluster, run: () => Promise<unknown>): Promise<string> {
  const results = join(cluster.dir, 'conformance')
  rmSync(results, { recursive: true, force: true })
  const before = await hostState(cluster)
  await run()
  assert.equal(await hostState(cluster), before)
  const saved = join(results, readdirSync(results)[0]!)
  assert.deepEqual(readdirSync(saved, { recursive: true }).toSorted(), [
    'given',
    'logs',
    'logs/junit.xml',
    'output.log',
  ])
  return readFileSync(join(saved, 'given'), 'utf8')
}

export const conformance = (k3s: string): Steps => ({
  async prepare(cluster) {
    const { lab } = cluster
    const state = stateOf(lab.dir)
    await installDocker(cluster, host)
    await isolateNetwork(lab.dir, state)
    await cluster.runFailing(['unfit-host', 'crictl', 'kubelet'], command(cluster, {}))
    const { folder, versions } = parseK3s(k3s)
    const work = cluster.pathOn(host, '/var/lib/lab')
    cpSync(join(folder!, versions[0]!, 'k3s'), join(work, 'k3s'), { dereference: true })
    for (const file of ['kubelet', 'pause.tar', 'busybox.tar'])
      cpSync(join(state.kubeadm!.folder!, kubeadmReleases[0], arch, file), join(work, file))
    for (const [path, text] of Object.entries(files))
      k3sHosts(lab).write(host, path, `${text}\n`, text.startsWith('#!') ? 0o755 : 0o644)
    await cluster.sh(host, setUp)
    await eventually(() => cluster.sh(host, 'crictl ps | grep own'))
  },

  async guards(cluster) {
    const before = await hostState(cluster)
    await play(cluster, 0, {}, '--check')
    assert.match(await play(cluster, 2, { conformance_focus: '[a' }), /must be a regular expression/)
    assert.match(await play(cluster, 2, { conformance_image: 'localhost:5999/none' }), /localhost:5999/)
    await cluster.sh(host, 'mkdir -p /var/lib/rancher/k3s/agent')
    await cluster.runFailing(['unfit-host', '/var/lib/rancher'], command(cluster, {}))
    await cluster.sh(host, 'rm -r /var/lib/rancher')
    assert.equal(await hostState(cluster), before)
  },

  async passes(cluster) {
    const given = await expectResults(cluster, async () =>
      assert.match(await changesNothing(cluster, command(cluster, {})), /2 of 2 tests/),
    )
    assert.equal(given, 'focus,skip,\n')
    const vars = {
      conformance_focus: '\\[Node\\] a|$b',
      conformance_skip: '',
      conformance_args: '--bearer-token=abcdef',
    }
    assert.equal(
      await expectResults(cluster, () => play(cluster, 0, vars)),
      '\\[Node\\] a|$b,,--bearer-token=abcdef\n',
    )
  },

  async fails(cluster) {
    const fails = (vars: object, name: string) =>
      expectResults(cluster, () => cluster.runFailing(['test-failed', name], command(cluster, vars)))
    await fails({ conformance_focus: 'Failing' }, '1 of 2')
    await fails({ conformance_focus: 'None' }, 'skip')
    await fails({ conformance_focus: 'Slow', conformance_timeout: 15 }, 'conformance_timeout')
  },

  /** Checks that the next run cleans up after a killed run. */
  async killed(cluster) {
    const before = await hostState(cluster)
    const argv = [cluster.build.program, ...command(cluster, { conformance_focus: 'Slow' })]
    const child = spawn(process.execPath, argv, { cwd: cluster.dir, stdio: 'ignore' })
    const ended = once(child, 'close')
    await eventually(() => cluster.sh(host, 'crictl ps | grep left')).finally(() => child.kill('SIGKILL'))
    await ended
    await play(cluster, 0, {})
    assert.equal(await hostState(cluster), before)
  },
})
