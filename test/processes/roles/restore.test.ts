import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { shells } from '../../support/cases.js'
import { temporaryFolder } from '../../support/playbook.js'
import { needsTools } from '../../support/tools.js'

const script = fileURLToPath(new URL('../../../roles/k3s_restore/files/reset-etcd.sh', import.meta.url))

/** A fake k3s that records its arguments, and reads the snapshot path as real releases do, including their bugs. */
const k3s = `#!/bin/sh
echo "$*" >"$SEEN/words"
for word; do
  case $word in
    --cluster-reset-restore-path=*) snapshot=\${word#*=} ;;
    --etcd-snapshot-dir=*) folder=\${word#*=} ;;
  esac
done
cat "$K3S_CONFIG_FILE".d/* >"$SEEN/config" 2>/dev/null
if [ -n "$folder" ]; then
  printf 'from S3' >"$folder/$snapshot"
  cat "$folder/$folder/$snapshot" >"$SEEN/data"
elif [ -n "$snapshot" ]; then cat "$snapshot" >"$SEEN/data"
fi
if [ -e "$DATA/server/db/reset-flag" ]; then
  echo 'was previously reset' && exit 1
fi
exit "\${FAILS:-0}"
`

describe.each(shells())('reset-etcd.sh under $name', ({ argv, env, close }) => {
  afterAll(close)
  const run = (words: readonly string[], options: { stdin?: string; env?: NodeJS.ProcessEnv } = {}) => {
    const dir = temporaryFolder({ 'bin/k3s': k3s, 'data/server/db/reset-flag': '', environment: 'A="b c"\n' })
    chmodSync(join(dir, 'bin/k3s'), 0o755)
    mkdirSync(join(dir, 'seen'))
    writeFileSync(join(dir, 'plain'), 'the data')
    spawnSync('sh', ['-c', 'zip -q -fd packed.zip plain'], { cwd: dir })
    const [command, ...rest] = argv[0]!.startsWith('/') ? argv : [`/bin/${argv[0]}`, ...argv.slice(1)]
    const all = [join(dir, 'bin/k3s'), join(dir, 'data'), join(dir, 'environment'), ...words]
    const { status, stderr } = spawnSync(
      command!,
      [...rest, script, ...all.map((word) => word.replace('DIR', dir))],
      {
        encoding: 'utf8',
        input: options.stdin ?? '',
        env: { ...env, ...options.env, SEEN: join(dir, 'seen'), DATA: join(dir, 'data') },
      },
    )
    const readRecorded = (name: string) =>
      existsSync(join(dir, 'seen', name)) ? readFileSync(join(dir, 'seen', name), 'utf8').trim() : undefined
    return {
      status,
      stderr,
      words: readRecorded('words')?.replaceAll(dir, ''),
      config: readRecorded('config'),
      data: readRecorded('data'),
      left: readdirSync(join(dir, 'data')),
    }
  }

  test('resets etcd from its local data with S3 disabled, even after an interruption', () => {
    expect(run(['own', '', '--tls-san', 'x'])).toMatchObject({
      status: 0,
      stderr: '',
      words: 'server --tls-san x --data-dir /data --cluster-reset --etcd-s3=false',
      left: ['server'],
    })
  })

  test('restores a plain or compressed local snapshot', () => {
    needsTools('zip', 'unzip')
    const plain = run(['file', 'DIR/plain'])
    expect(plain.words).toMatch(/ --etcd-s3=false --cluster-reset-restore-path=\/plain$/)
    const packed = run(['file', 'DIR/packed.zip'])
    expect(packed.words).not.toContain('.zip')
    expect([plain.data, packed.data, packed.left]).toEqual(['the data', 'the data', ['server']])
  })

  test('restores a compressed snapshot on a host without unzip', () => {
    needsTools('zip', 'unzip')
    const programs = temporaryFolder({})
    for (const name of ['cat', 'grep', 'gzip', 'ln', 'mkdir', 'mktemp', 'rm', 'sh', 'tail'])
      symlinkSync(`/bin/${name}`, join(programs, name))
    expect(run(['file', 'DIR/packed.zip'], { env: { PATH: programs } }).data).toBe('the data')
  })

  test('restores a snapshot from S3 with additional settings', () => {
    const { words, data, config, left } = run(['s3', 'a.zip'], { stdin: 'etcd-s3-bucket: b\n' })
    expect(words).toMatch(/ --etcd-s3=true --etcd-snapshot-dir=\S+ --cluster-reset-restore-path=a\.zip$/)
    expect([data, config, left]).toEqual(['from S3', 'etcd-s3-bucket: b', ['server']])
  })

  test('reports a failure and leaves no temporary files', () => {
    expect(run(['own', ''], { env: { FAILS: '3' } })).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('k3s could not restore the data'),
      left: ['server'],
    })
  })
})
