import { expect, it } from 'vitest'
import { parseDisks, spaceProblems } from '../../../../roles/lib/cluster/datastore/disks.js'
import { parseProbe } from '../../../../roles/lib/status/probe.js'

const disks = parseDisks(
  [
    'disk /a\t/dev/vda1  102400  71680  30720  70% /\t/dev/vda1 1000 990 10 99% /',
    'disk /b\t/dev/vda1  102400  71680  30720  70% /\t/dev/vda1 1000 990 10 99% /',
    'disk /my data\tpool/data  102400  0  102400  0% /my data\tpool/data 0 0 0 - /my data',
    'disk /gone\t\t',
  ].join('\n'),
)

it('adds up the needs of the paths on one file system', () => {
  expect(spaceProblems(disks, { '/a': 20_480, '/b': 20_480, '/my data': 102_400 })).toEqual([
    '/ has 30 MiB free, but 40 MiB are needed for /a and /b',
  ])
})

it('needs inodes, if the file system has a fixed number of them', () => {
  expect(spaceProblems(disks, { '/a': 1, '/b': 1, '/my data': 1 })).toEqual(['/ has 10 free inodes'])
})

it('finds the former address of a k3s server in its log, after a restart has replaced it in the settings', () => {
  const { configured } = parseProbe(`peer https://[fd00::9]:2380
== log
msg="Failed to test etcd connection: this server is not a member of the etcd cluster. Found [s10-aa=https://[fd00::2]:2380 s1-bb=https://[fd00::1]:2380], expect: s1-bb=https://[fd00::9]:2380"`)
  expect(configured.map(({ address }) => address)).toEqual(['fd00::9', 'fd00::1'])
})

it.each([
  ['The connection to the server 127.0.0.1:2379 was refused', null],
  [
    '{"header":{"revision":"7"},"dbSize":"4096","errors":["etcdserver: no leader","memberID:1 alarm:NOSPACE "],"dbSizeInUse":"1024"}',
    { revision: '7', hasLeader: false, alarms: ['NOSPACE'], sizeKib: 4, usedKib: 1 },
  ],
])('reads the answer of etcd: %s', (answer, status) => {
  expect(parseProbe(`etcd ${answer}\n== log\n`).etcd).toEqual(status)
})

it.each([
  [
    '"command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap"',
    /^swap/,
  ],
  ['"Failed to start cAdvisor" err="inotify_init: too many open files"', /inotify/],
  [
    'unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory',
    /rotate=true/,
  ],
])('names the cause of the error of a kubelet: %s', (error, cause) => {
  expect(parseProbe(`== log\nE0101 00:00:00.000000 1 run.go:72] ${error}`).log.cause).toMatch(cause)
})
