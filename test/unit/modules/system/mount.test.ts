import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { contentOf } from '../../../../runner/modules/files/lib/content.js'
import { compareMount } from '../../../../runner/modules/system/lib/mount-source.js'
import { mount } from '../../../../runner/modules/system/mount.js'
import { localController, runModule } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'

const line = {
  src: 'nas:/export/data',
  path: '/mnt/data',
  fstype: 'nfs',
  opts: 'defaults',
  dump: '0',
  passno: '0',
}

/** Returns the planned steps when fstab is already correct and `mounted` is the current mount. */
async function stepsWith(args: object, mounted: { src: string; fstype: string } | undefined) {
  const wanted = { ...line, ...args }
  const fstab = `${wanted.src} ${wanted.path} ${wanted.fstype} ${wanted.opts} 0 0\n`
  const { sha256 } = contentOf(fstab)
  const file = { kind: 'file', size: fstab.length, mode: '0644', parent: true, toDirectory: false, sha256 }
  const { src, path, fstype } = wanted
  const point = mounted && { path: '/mnt/data', opts: 'rw', ...mounted }
  return mount.diff(mount.args.parse({ src, path, fstype, state: 'mounted' }), {
    answer: { path: '/etc/fstab', file, content: Buffer.from(fstab) },
    mounted: point,
    match: point && (await compareMount(localHost(['dash']), wanted, point)),
  } as never)?.summary
}

// /proc/mounts may show another type: nfs4 for NFS version 4 (fs/nfs/fs_context.c), or a name that a FUSE program chose.
test.each([
  [{ fstype: 'nfs' }, { src: 'nas:/export/data', fstype: 'nfs4' }],
  [
    { fstype: 'nfs', src: 'nas:/export/data/' },
    { src: 'nas:/export/data', fstype: 'nfs' },
  ],
  [
    { fstype: 'ntfs-3g', src: '/dev/sdb1' },
    { src: '/dev/sdb1', fstype: 'fuseblk' },
  ],
  [
    { fstype: 'glusterfs', src: 'nas:/volume' },
    { src: 'nas:/volume', fstype: 'fuse.glusterfs' },
  ],
  [
    { fstype: 'cifs', src: '//nas/share/' },
    { src: '//nas/share', fstype: 'smb3' },
  ],
  [
    { fstype: 'ext4', src: 'UUID=1c2d' },
    { src: '/dev/without-node', fstype: 'ext4' },
  ],
])('%j matches the mount %j', async (args, mounted) => {
  expect(await stepsWith(args, mounted)).toBeUndefined()
})

test.each([
  [{}, undefined],
  [{}, { src: 'other:/export/data', fstype: 'nfs4' }],
  [
    { fstype: 'ext4', src: 'UUID=1c2d' },
    { src: '/dev/sda1', fstype: 'xfs' },
  ],
])('%j does not match the mount %j', async (args, mounted) => {
  expect(await stepsWith(args, mounted)).toEqual(['mount /mnt/data'])
})

test('does not write fstab if mounting fails, because the entry would break the next boot', async () => {
  const dir = temporaryFolder()
  const fstab = join(dir, 'fstab')
  writeFileSync(fstab, 'UUID=1 / ext4 defaults 0 1\n')
  const args = {
    ...{ path: join(dir, 'data'), src: 'UUID=no-such-disk', fstype: 'ext4' },
    ...{ state: 'mounted', fstab, backup: true },
  }
  const context = { host: localHost(['dash']), controller: localController('/nowhere') }
  await expect(runModule(mount, args, context, true)).rejects.toThrow(/could not mount/)
  expect(readFileSync(fstab, 'utf8')).toBe('UUID=1 / ext4 defaults 0 1\n')
})
