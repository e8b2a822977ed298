import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const sum = (text: string) => createHash('sha256').update(text).digest('hex')

it('verifies the checksums of release files on the controller', async () => {
  const root = temporaryFolder({
    k3s: 'binary',
    'k3s-airgap-images-amd64.tar': 'images',
    'sha256sum-amd64.txt': `${sum('binary')}  k3s\n${sum('other')}  k3s-airgap-images-amd64.tar\n`,
  })
  const files = ['k3s', 'k3s-airgap-images-amd64.tar', 'sha256sum-amd64.txt'].map((name) => join(root, name))
  const check = (given: readonly string[]) => ({
    k3s_release_files: { root, files: given, arch: 'amd64', verify: true },
    register: 'found',
    ignore_errors: true,
  })
  const show = { debug: { msg: '<%= found.msg ?? found.listed %>' } }
  const withoutTar = files.filter((file) => !file.endsWith('.tar'))
  const tasks = [check(files), show, check(withoutTar), show]
  const { messages } = await play(JSON.stringify([{ hosts: 'h1', gather_facts: false, tasks }]))
  expect(messages).toHaveLength(2)
  expect(messages[0]).toContain(`wrong checksum: ${files[1]}. Nothing was copied to the hosts`)
  expect(messages[1]).toContain(files[0])
})

it('finds the release in the directory, a subdirectory or a sibling directory', async () => {
  const root = temporaryFolder({
    'v1.34.2+k3s1/k3s': 'old',
    'v1.35.0+k3s1/k3s': 'new',
    'v1.35.0+k3s1/notes.txt': '',
  })
  const find = (folder: string, release: string) => ({
    k3s_release_files: { root: folder, release, arch: 'amd64' },
    register: 'found',
    ignore_errors: true,
  })
  const show = { debug: { msg: '<%= found.binary ?? found.msg %>' } }
  const older = join(root, 'v1.34.2+k3s1')
  const newer = join(root, 'v1.35.0+k3s1')
  const tasks = [
    find(root, 'v1.35.0+k3s1'),
    find(older, 'v1.34.2+k3s1'),
    find(older, 'v1.35.0+k3s1'),
    find(join(root, 'none'), 'v1.36.0+k3s1'),
  ].flatMap((task) => [task, show])
  const { messages } = await play(JSON.stringify([{ hosts: 'h1', gather_facts: false, tasks }]))
  expect(messages.slice(0, 3)).toEqual([newer, older, newer].map((folder) => `h1: ${join(folder, 'k3s')}`))
  expect(messages[3]).toContain('contains no k3s version')
})
