import { expect, it } from 'vitest'
import { releaseFiles } from '../../../../runner/modules/packages/lib/reach-repository.js'
import { readSimulation, simulationOf } from '../../../../runner/modules/packages/lib/simulate.js'
import { defaultSpec, type ManagerName } from '../../../../runner/modules/packages/lib/wanted.js'

const simulationCommand = (manager: ManagerName, options: readonly string[] = []) =>
  simulationOf(
    { ...defaultSpec, use: manager, names: ['a'], state: 'present', options },
    { manager, names: ['a'], update: false, pending: false },
  )?.join(' ')

it.each([
  ['dnf', 'dnf --assumeno -C --setopt=exit_on_lock=True install -- a'],
  ['yum', 'yum --assumeno -C install -- a'],
  ['zypper', 'zypper --no-refresh --non-interactive install --dry-run --auto-agree-with-licenses -- a'],
  ['pacman', 'pacman --noconfirm --noprogressbar -S --needed --print -- a'],
  ['apk', 'apk --no-network --simulate add a'],
] as const)('simulates with %s, using only the cached package lists', (manager, words) => {
  expect(simulationCommand(manager)).toBe(words)
})

it('does not simulate dnf with --skip-broken', () => {
  expect(simulationCommand('dnf', ['--skip-broken'])).toBeUndefined()
})

it.each([
  ['apt', "E: Unable to locate package a\nE: Version '9' for 'b' was not found\n", ['a', 'b=9']],
  ['dnf', 'No match for argument: a\nError: Unable to find a match: a\n', ['a']],
  ['dnf', 'Failed to resolve the transaction:\nNo match for argument: a\n', ['a']],
  ['yum', 'No package a available.\nError: Nothing to do\n', ['a']],
  ['zypper', "'a' not found in package names. Trying capabilities.\nNo provider of 'a' found.\n", ['a']],
  ['pacman', 'error: target not found: a\nerror: target not found: b\n', ['a', 'b']],
  ['apk', 'ERROR: unable to select packages:\n  a (no such package):\n    required by: world[a]\n', ['a']],
] as const)('parses the missing packages from the output of %s', (manager, text, missing) => {
  expect(readSimulation(manager, text)).toEqual({ missing, packageListsMissing: false })
})

it.each([
  ['dnf', "Error: Cache-only enabled but no cache for 'lab'"],
  ['pacman', "warning: database file for 'lab' does not exist (use '-Sy' to download)\n"],
] as const)('detects that %s has no package lists yet', (manager, text) => {
  expect(readSimulation(manager, text).packageListsMissing).toBe(true)
})

it.each([
  [
    'deb [arch=amd64] http://a.example/debian/ stable main',
    ['http://a.example/debian/dists/stable/InRelease', 'http://a.example/debian/dists/stable/Release'],
  ],
  ['deb file:/srv/apt ./', ['file:/srv/apt/InRelease', 'file:/srv/apt/Release']],
  ['deb cdrom:[x]/ stable main', []],
] as const)('derives the URLs of the Release files from %s', (repo, files) => {
  expect(releaseFiles(repo)).toEqual(files)
})
