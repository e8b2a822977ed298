import { describe, expect, it } from 'vitest'
import {
  alteredFiles,
  findReleaseFolder,
  listedFiles,
  releaseFiles,
} from '../../../../roles/lib/k3s/release-files.js'

const releaseFilesIn = (folder: string) => [`${folder}/k3s`, `${folder}/k3s-airgap-images-amd64.tar.zst`]
const [old, next] = ['v1.34.2+k3s1', 'v1.35.0+k3s1']
const several = [...releaseFilesIn(`/srv/${old}`), ...releaseFilesIn(`/srv/${next}`)]

describe('findReleaseFolder', () => {
  it.each([
    ['the requested release among several', '/srv', several, next, `/srv/${next}`],
    ['a sibling directory with the requested release', `/srv/${old}`, several, next, `/srv/${next}`],
    [
      'a directory named like an image tag',
      '/srv',
      releaseFilesIn('/srv/v1.35.0-k3s1'),
      next,
      '/srv/v1.35.0-k3s1',
    ],
    [
      'the root directory, if it contains the files directly',
      '/files',
      releaseFilesIn('/files'),
      next,
      '/files',
    ],
    [
      'the root directory, if it is named after the release',
      `/srv/${old}`,
      releaseFilesIn(`/srv/${old}`),
      old,
      `/srv/${old}`,
    ],
    ['the only release, if no version is set', '/srv', releaseFilesIn(`/srv/${old}`), null, `/srv/${old}`],
    [
      'the release subdirectory, even if the root also contains release files',
      '/srv',
      [...releaseFilesIn('/srv'), ...several],
      next,
      `/srv/${next}`,
    ],
  ])('finds the directory: %s', (_, root, files, release, folder) => {
    expect(findReleaseFolder(root, files, release)).toBe(folder)
  })

  it.each([
    [
      'a release that is not available',
      '/srv',
      several,
      'v1.36.0+k3s1',
      /does not contain v1\.36\.0\+k3s1, only v1\.34\.2\+k3s1, v1\.35\.0\+k3s1/,
    ],
    [
      'a root directory that is named after a different release',
      `/srv/${old}`,
      releaseFilesIn(`/srv/${old}`),
      next,
      /Set airgap_dir to the parent directory/,
    ],
    ['several releases when no version is set', '/srv', several, null, /Set k3s_version to one of/],
    ['an empty directory', '/srv', [], next, /contains no k3s version/],
  ])('fails for %s', (_, root, files, release, message) => {
    expect(() => findReleaseFolder(root, files, release)).toThrow(message)
  })
})

it('selects the files for each architecture', () => {
  const files = [...releaseFilesIn('/srv'), '/srv/k3s-arm64', '/srv/k3s-killall.sh', '/srv/other/k3s']
  expect(releaseFiles('/srv', files, 'amd64')).toEqual({
    binary: '/srv/k3s',
    images: ['/srv/k3s-airgap-images-amd64.tar.zst'],
    scripts: ['/srv/k3s-killall.sh'],
  })
  expect(releaseFiles('/srv', files, 'arm64').images).toEqual([])
  const forms = ['', '.gz', '.zst'].map((form) => `/srv/k3s-airgap-images-amd64.tar${form}`)
  expect(releaseFiles('/srv', ['/srv/k3s', ...forms], 'amd64').images).toEqual([forms[2]])
  expect(releaseFiles('/srv', ['/srv/k3s', ...forms.slice(0, 2)], 'amd64').images).toEqual([forms[1]])
  expect(() => releaseFiles('/srv', files, 'arm')).toThrow('/srv has no k3s-armhf')
})

it('verifies each file against the checksum list in its own directory', () => {
  const lists = [
    { path: '/a/sha256sum-amd64.txt', text: '11  k3s\n' },
    { path: '/b/sha256sum-amd64.txt', text: '22 *k3s\n' },
  ]
  expect(listedFiles(lists, ['/a/k3s', '/a/k3s-arm64', '/b/k3s'])).toEqual(['/a/k3s', '/b/k3s'])
  const sums = [
    { path: '/a/k3s', sum: '22' },
    { path: '/b/k3s', sum: '22' },
  ]
  expect(alteredFiles(lists, sums)).toEqual(['/a/k3s'])
})
