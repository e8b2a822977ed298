import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { joinedScript } from '../../../roles/lib/k3s/reset-script.js'
import { shells } from '../../support/cases.js'
import { temporaryFolder } from '../../support/playbook.js'

const roles = fileURLToPath(new URL('../../../roles', import.meta.url))
const script = join(mkdtempSync(join(tmpdir(), 'tsplay-reset-')), 'reset.sh')
writeFileSync(script, joinedScript(`${roles}/k3s_reset/files/reset`))
afterAll(() => rmSync(dirname(script), { recursive: true }))

/** Returns the inputs of the script for a host whose root is `dir`. */
const inputsOf = (dir: string, { data = 'data', units = 'units', keep = '', also = '' } = {}) => [
  ...[`data_dir=${dir}/${data}`, `server_location=${dir}/${data}`, `systemd_dir=${dir}/${units}`],
  ...[`bin_dir=${dir}/bin`, `keep=${keep}`, `also=${also}`, 'umount_timeout=5', `root=${dir}`],
]

test.each([
  ['an unknown action', (dir: string) => ['lok', ...inputsOf(dir)], 'unknown action: lok'],
  ['an unknown input', (dir: string) => ['look', ...inputsOf(dir), 'kep=logs'], 'unknown input: kep=logs'],
  ['an empty directory', (dir: string) => ['look', ...inputsOf(dir), 'data_dir='], 'are required'],
])('the script refuses %s', (_title, wordsOf, message) => {
  const { status, stdout, stderr } = spawnSync('sh', [script, ...wordsOf(temporaryFolder(files))], {
    encoding: 'utf8',
  })
  expect([status, stdout, stderr]).toEqual([2, '', expect.stringContaining(message)])
})

/** The files that `k3s_service` creates on an OpenRC server, and two files created by the user. */
const files = {
  'etc/init.d/k3s': '',
  'etc/logrotate.d/k3s': '',
  'etc/runlevels/default/k3s': '',
  'var/log/k3s.log': '',
  'var/log/k3s.log.1': '',
  'var/log/k3s-audit.log': '',
  'etc/conf.d/k3s': '',
  'etc/rancher/k3s/k3s.env': '',
}

describe.each(shells())('a reset with OpenRC, under $name', ({ argv, env, close }) => {
  const programs = mkdtempSync(join(tmpdir(), 'tsplay-rc-'))
  afterAll(() => {
    close()
    rmSync(programs, { recursive: true, force: true })
  })

  /** Returns the services and files that the script finds, with `dir` as the root of the system. */
  const runProbe = (dir: string, keep = '', also = '') => {
    const words = inputsOf(dir, { keep, also })
    const [command, ...rest] = argv
    const { status, stdout, stderr } = spawnSync(command!, [...rest, script, 'look', ...words], {
      encoding: 'utf8',
      env: { ...env, PATH: `${programs}:${env.PATH}` },
    })
    expect([status, stderr]).toEqual([0, ''])
    return stdout
      .split('\n')
      .filter((line) => /^(service|files|left settings|left linked) /.test(line))
      .map((line) => line.replace(`${dir}/`, ''))
  }
  /** Installs a fake rc-service that reports this status for k3s: 0 is running, 3 is stopped. */
  const openrc = (status: number) => {
    const text = `#!/bin/sh\n[ "$*" = "k3s status" ] || exit 1\nexit ${status}\n`
    spawnSync('sh', ['-c', 'cat >"$0" && chmod +x "$0"', join(programs, 'rc-service')], { input: text })
  }
  const managedFiles = [
    'files etc/runlevels/default/k3s',
    'files etc/logrotate.d/k3s',
    'files var/log/k3s.log',
    'files var/log/k3s.log.1',
    'files etc/init.d/k3s',
  ]
  const userFiles = ['left settings etc/conf.d/k3s', 'left settings var/log/k3s-audit.log']
  const configDirLine = 'files etc/rancher/k3s'

  test('finds the service, its logs and its logrotate file, and reports the files of the user', () => {
    openrc(0)
    expect(runProbe(temporaryFolder(files))).toEqual([
      'service k3s',
      ...managedFiles,
      ...userFiles,
      configDirLine,
    ])
    openrc(3)
    expect(runProbe(temporaryFolder(files))).toEqual([...managedFiles, ...userFiles, configDirLine])
  })

  test('keeps logs and removes user settings on request', () => {
    openrc(3)
    const found = runProbe(temporaryFolder(files), 'logs', 'settings')
    expect(found).toEqual([
      ...managedFiles.filter((line) => !line.includes('k3s.log')),
      'files etc/conf.d/k3s',
      'files var/log/k3s-audit.log',
      configDirLine,
    ])
  })

  test('keeps links to other disks, and empties their targets unless those hold volumes or other data', () => {
    const dir = temporaryFolder({
      'data/server/token': '',
      'mnt/ssd/etcd/member': '',
      'mnt/ssd/volumes/pvc-1/file': '',
      'mnt/ssd/kubelet/state': '',
      'srv/photos': '',
    })
    const links = {
      'data/server/db': 'mnt/ssd/etcd',
      'data/storage': 'mnt/ssd/volumes',
      'var/lib/kubelet': 'mnt/ssd/kubelet',
      'var/log/pods': 'srv',
    }
    for (const [link, target] of Object.entries(links)) {
      mkdirSync(dirname(join(dir, link)), { recursive: true })
      symlinkSync(join(dir, target), join(dir, link))
    }
    expect(runProbe(dir)).toEqual([
      'files data/server/db/member',
      'files data/server/token',
      'files var/lib/kubelet/state',
      'left linked var/log/pods/photos',
    ])
  })

  test('leaves the log and the logrotate file if there is no OpenRC service', () => {
    const found = runProbe(temporaryFolder({ 'etc/logrotate.d/k3s': '', 'var/log/k3s.log': '' }))
    expect(found).toEqual(['left settings etc/logrotate.d/k3s', 'left settings var/log/k3s.log'])
  })
})

describe.each(shells())('the files that a reset finds, under $name', ({ argv, env, close }) => {
  afterAll(close)
  /** Returns the paths that a reset would remove or leave on a host with these files. */
  const probePaths = (files: Record<string, string>, also = '', data = 'data') => {
    const dir = temporaryFolder(files)
    const words = inputsOf(dir, { data, units: 'etc/systemd/system', also })
    const [command, ...rest] = argv
    const { status, stdout, stderr } = spawnSync(command!, [...rest, script, 'look', ...words], {
      encoding: 'utf8',
      env,
    })
    expect([status, stderr]).toEqual([0, ''])
    return stdout
      .split('\n')
      .filter((line) => line.includes(dir))
      .map((line) => line.replace(`${dir}/`, ''))
  }
  const unit = 'etc/systemd/system/k3s-node.service'
  const exec = '[Service]\nExecStart=/usr/local/bin/k3s'
  const kubeadm = {
    'lib/systemd/system/kubelet.service': '',
    'var/lib/kubelet/config.yaml': '',
    'var/lib/cni/x': '',
  }

  test('finds nothing on a host that never had k3s', () => {
    expect(probePaths({ ...kubeadm, 'data/photos/1.jpg': '', 'data/server/index.html': '' })).toEqual([])
  })

  test('finds CNI files only on request', () => {
    const files = { 'etc/cni/net.d/10-x.conf': '', 'etc/calico/x': '' }
    expect([probePaths(files), probePaths(files, 'cni')]).toEqual([[], ['files etc/cni/net.d']])
  })

  test('finds Tailscale routes only if vpn-auth is set', () => {
    const routes = (config: string) => {
      const dir = temporaryFolder({
        'programs/tailscale': '#!/bin/sh\n',
        'etc/rancher/k3s/config.yaml': config,
        'data/server/token': '',
      })
      chmodSync(join(dir, 'programs/tailscale'), 0o755)
      const words = inputsOf(dir)
      const [command, ...rest] = argv
      const { stdout } = spawnSync(command!, [...rest, script, 'look', ...words], {
        encoding: 'utf8',
        env: { ...env, PATH: `${join(dir, 'programs')}:${env.PATH}` },
      })
      return stdout.split('\n').filter((line) => line.startsWith('routes '))
    }
    expect(routes('vpn-auth: "name=tailscale,joinKey=x"\n')).toEqual(['routes tailscale'])
    expect(routes('token: x\n')).toEqual([])
  })

  test('finds only the k3s subdirectories of a shared data directory', () => {
    const files = { 'data/photos/1.jpg': '', 'data/server/db/state.db': '', 'data/agent/x': '' }
    expect(probePaths(files)).toEqual(['files data/agent', 'files data/server'])
  })

  test('preserves the files of another kubelet unless their removal is requested', () => {
    const files = { ...kubeadm, 'bin/k3s': '' }
    const shared = ['var/lib/kubelet', 'var/lib/cni']
    expect(probePaths(files)).toEqual(['files bin/k3s', ...shared.map((path) => `left kubelet ${path}`)])
    expect(probePaths(files, 'kubelet')).toEqual(['files bin/k3s', ...shared.map((path) => `files ${path}`)])
  })

  test.each([
    ['an agent set up by another installer', `${exec} agent --server https://x:6443\n`, true],
    ['a command with line continuations', `${exec} \\\n    server \\\n`, true],
    ['not a backup job', `${exec} etcd-snapshot save\n`, false],
    ['not a unit that only mentions k3s', '[Service]\nExecStart=/bin/echo k3s server\n', false],
  ])('finds only units that run a k3s node: %s', (_, text, found) => {
    expect(probePaths({ [unit]: text }).includes(`files ${unit}`)).toBe(found)
  })
})

describe.each(shells())('the original state of a runtime file, under $name', ({ argv, env, close }) => {
  afterAll(close)
  const run = (file: string, ...words: string[]): string => {
    const [command, ...rest] = argv
    const { status, stdout, stderr } = spawnSync(command!, [...rest, file, ...words], {
      encoding: 'utf8',
      env,
    })
    expect([status, stderr]).toEqual([0, ''])
    return stdout
  }
  const rememberScript = `${roles}/node_prep/files/remember.sh`
  /** Sets up a host whose file has the content `before`, or does not exist. */
  const host = (before?: string) => {
    const dir = temporaryFolder(before === undefined ? {} : { 'daemon.json': before })
    const [file, record] = [join(dir, 'daemon.json'), join(dir, 'etc/rancher/k3s/.tsplay-host')]
    const words = inputsOf(dir)
    return {
      file,
      /** Simulates the role: records the original, then writes the file unless the run is interrupted. */
      becomes: (text: string, interrupted = false): void => {
        run(rememberScript, record, `file ${file} ${createHash('sha256').update(text).digest('hex')}`)
        if (!interrupted) writeFileSync(file, text)
      },
      /** Returns the action that a reset would take for the file. */
      found: (): string =>
        run(script, 'look', ...words)
          .split('\n')
          .filter((line) => line.endsWith(` ${file}`))
          .map((line) => line.replace(` ${file}`, ''))
          .join(),
    }
  }

  test('is saved before the first change only', () => {
    const { file, becomes, found } = host('{}')
    becomes('once')
    expect([readFileSync(`${file}.before-tsplay`, 'utf8'), found()]).toEqual(['{}', 'settings file'])
    becomes('twice')
    expect([readFileSync(`${file}.before-tsplay`, 'utf8'), found()]).toEqual(['{}', 'settings file'])
  })

  test('is recorded as absent if the file did not exist', () => {
    const { file, becomes, found } = host()
    becomes('once')
    becomes('twice')
    expect([existsSync(`${file}.before-tsplay`), found()]).toEqual([false, 'settings made'])
    rmSync(file)
    expect(found()).toBe('')
  })

  test('is not restored if the user has edited the file', () => {
    for (const editAfterRun of [1, 2]) {
      const { file, becomes, found } = host('{}')
      becomes('once')
      if (editAfterRun === 1) writeFileSync(file, 'mine')
      becomes('twice')
      if (editAfterRun === 2) writeFileSync(file, 'mine')
      expect(found()).toBe('left runtime file')
    }
  })

  test('is preserved if a run is interrupted before it writes', () => {
    const { file, becomes, found } = host('{}')
    becomes('once', true)
    expect(found()).toBe('settings file')
    becomes('twice')
    expect([readFileSync(`${file}.before-tsplay`, 'utf8'), found()]).toEqual(['{}', 'settings file'])
  })
})

test.each([
  ['etc/rancher/k3s/config.yaml', '"prefer-bundled-bin": true\n', true],
  ['etc/rancher/k3s/config.yaml.d/own.yaml', 'prefer-bundled-bin: "true"\n', true],
  ['units/k3s.service', "ExecStart=k3s server \\\n  '--prefer-bundled-bin' \\\n", true],
  ['etc/rancher/k3s/config.yaml', '# prefer-bundled-bin: true\nprefer-bundled-bin: false\n', false],
])('with %s as %j, whether a reset uses the bundled iptables is %s', (file, text, isBundled) => {
  const programs = {
    'host/iptables-save': '#!/bin/sh\n',
    'data/data/current/bin/aux/iptables-save': '#!/bin/sh\necho :cali-INPUT\n',
  }
  const dir = temporaryFolder({ [file]: text, ...programs })
  for (const name of Object.keys(programs)) chmodSync(join(dir, name), 0o755)
  const { stdout } = spawnSync('sh', [script, 'look', ...inputsOf(dir, { also: 'calico' })], {
    encoding: 'utf8',
    env: { PATH: `${dir}/host:${process.env.PATH}` },
  })
  expect(stdout.includes('rules iptables\n')).toBe(isBundled)
})
