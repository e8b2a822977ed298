import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { host, isLinux } from './host.js'

const sha256 = (text: string) => createHash('sha256').update(text).digest()
const data = 'var/lib/etcd/member/db'

describe.runIf(isLinux)('a scheduled backup', () => {
  const foreign = '2020-01-01T000000Z'
  const own = '2020-01-02T000000Z'
  const fresh = expect.not.stringMatching(/^2020|^\./)

  it.each([
    ['deletes only old backups of its cluster', { keep: '1' }, 0, [foreign, fresh]],
    ['deletes none with a retention of 0', { keep: '0' }, 0, [foreign, own, fresh]],
    ['fails during another step', { state: 'begun restore' }, 1, [foreign, own]],
    ['fails for a truncated snapshot', { sent: 'dat' }, 1, [foreign, own]],
    ['fails for a member without a quorum', { health: 22 }, 1, [foreign, own]],
  ])('%s', (_, given, status, backups) => {
    const { keep, state, sent, health } = { keep: '1', state: '', sent: 'data', health: 0, ...given }
    const blob = Buffer.concat([Buffer.from(sent), sha256('data')]).toString('base64')
    const { root, run, write, install, list } = host(
      {
        'manifest-head': '',
        'etc/kubernetes/pki/ca.crt': `-----BEGIN\n${btoa('ours')}\n-----END\n`,
        'etc/kubernetes/manifests/kube-apiserver.yaml': '- --etcd-servers=https://127.0.0.1:2379\n',
        [`backups/${foreign}/manifest.json`]: '"ca":"theirs"',
        [`backups/${own}/manifest.json`]: `"ca":"${sha256('ours').toString('hex')}"`,
      },
      { curl: `case $* in */health*) exit ${health} ;; esac; echo '{"blob":"${blob}"}'` },
    )
    write('etc/kubernetes/tsplay/state', `etcd_dir ${root}\n${state}\n`)
    install('kubeadm_backup/save.sh')
    expect(run('kubeadm_backup/scheduled.sh', [`${root}/backups`, keep, 's1', 'false']).status).toBe(status)
    expect(list('backups')).toEqual(backups)
  })
})

describe.runIf(isLinux)('a member of a separate etcd', () => {
  const unit = 'etc/systemd/system/tsplay-etcd.service'

  /** The member has a quorum unless its unit says `broken`. */
  function change(action: string, { healthy = 3, wanted = 'new' } = {}) {
    const etcdctl = `case $* in
      *'member list') seq 3 ;;
      *'endpoint health'*) seq ${healthy} | sed 's/$/ is healthy/' ;;
      *'get health') ! grep -q broken "$etcd_dir/../../../${unit}" ;;
    esac`
    const files = {
      [unit]: 'old',
      [data]: 'live',
      'etc/tsplay-etcd/wanted.service': wanted,
      'etc/tsplay-etcd/bootstrap.env': '',
      'run/tsplay-kubeadm/log': '',
    }
    const member = host(files, { 'opt/tsplay-etcd/etcdctl': etcdctl })
    return {
      ...member,
      status: member.run('kubeadm_etcd/member.sh', ['e1', 'peer', 'digest', action]).status,
    }
  }

  it.each([
    ['restart', /systemctl stop/],
    ['defragment', / defrag/],
  ])('does not %s while another is down', (action, call) => {
    expect(change(action).read('calls')).toMatch(call)
    const { status, read } = change(action, { healthy: 2 })
    expect([status, read('calls')]).toEqual([1, expect.not.stringMatching(call)])
  })

  it('gets its previous settings back', () => {
    const { status, read } = change('restart', { wanted: 'broken' })
    expect([status, read(unit)]).toEqual([1, 'old'])
  })

  it.each(['join', 'restore'])('keeps its data if the %s cannot begin', (action) => {
    const { status, read } = change(action)
    expect([status, read(data)]).toEqual([1, 'live'])
  })

  it('sets earlier data aside, and founds a cluster only once', () => {
    const { read, list } = change('create')
    expect(read(`var/lib/etcd/${list('var/lib/etcd')[0]}/db`)).toBe('live')
    expect(read('etc/tsplay-etcd/bootstrap.env')).toContain('STATE=existing')
  })
})

describe.runIf(isLinux)('a server', () => {
  const keys = ['ca.crt', 'sa.key', 'etcd/ca.crt', 'ca.key', 'etcd/ca.key']
  const files = {
    [data]: 'live',
    'etc/kubernetes/tsplay/state': '',
    'etc/kubernetes/manifests/etcd.yaml': 'pod',
    ...Object.fromEntries(keys.map((name) => [`etc/kubernetes/pki/${name}`, 'key'])),
  }

  it.each([
    ['a complete backup', 'nothing', 'restored snapshot', true],
    ['a backup without the key of service accounts', 'sa.key', 'restored snapshot', false],
    ['a backup without the keys of the CAs', 'ca.key', 'restored snapshot', false],
    ['a snapshot that etcd rejects', 'nothing', 'Error: damaged', false],
  ])('checks %s before it stops', (_, missing, log, succeeds) => {
    const logs = 'var/log/pods/kube-system_tsplay-restore-1/restore'
    const { root, run } = host(files, { wait_until: `mkdir -p ${logs}; echo '${log}' >${logs}/0.log` })
    execFileSync(
      'tar',
      ['-cf', 'var/lib/etcd/tsplay-keys.tar', `--exclude=${missing}`, '-C', 'etc/kubernetes', '.'],
      { cwd: root },
    )
    expect(run('kubeadm_backup/unpack.sh', ['pod']).status === 0).toBe(succeeds)
  })

  it('keeps its data and keys if no snapshot is unpacked', () => {
    const { run, read } = host(files)
    expect(run('kubeadm_backup/replace.sh', ['stacked']).status).toBe(1)
    expect([read(data), read('etc/kubernetes/pki/ca.key')]).toEqual(['live', 'key'])
  })

  it('is not reset while a volume stays mounted', () => {
    const file = 'var/lib/kubelet/volume/invoice'
    const idle =
      'is_stacked record kubeadm remove_pods process_of wait_until forget_manifests ip umount'.split(' ')
    const { root, run, read, write } = host(
      { ...files, [file]: 'paid' },
      Object.fromEntries(idle.map((name) => [name, ''])),
    )
    write('proc/mounts', `disk ${root}/var/lib/kubelet/volume ext4\n`)
    expect([run('kubeadm_node/clean.sh', ['socket']).status, read(file)]).toEqual([1, 'paid'])
    write('proc/mounts', '')
    // The state does not name this etcd as the node's own.
    expect([run('kubeadm_node/clean.sh', ['socket']).status, read(file), read(data)]).toEqual([
      0,
      null,
      'live',
    ])
  })
})
