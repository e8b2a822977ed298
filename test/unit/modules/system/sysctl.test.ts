import { execFileSync } from 'node:child_process'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { bootFile } from '../../../../runner/modules/system/sysctl.js'
import { temporaryFolder } from '../../../support/playbook.js'

const mainConfig = '/etc/sysctl.conf'

// Debian 12 and Red Hat have the symlink. Debian 13 does not, and its systemd does not read /etc/sysctl.conf.
test.each([
  ['Debian 12', ['run/systemd/system'], '99-sysctl.conf', mainConfig],
  ['Debian 13', ['run/systemd/system'], undefined, '/etc/sysctl.d/99-sysctl.conf'],
  ['Alpine', [], undefined, mainConfig],
])('chooses a file that is read at boot on %s', (_system, folders, link, expected) => {
  const root = temporaryFolder()
  for (const folder of ['etc/sysctl.d', 'usr/lib/sysctl.d', ...folders])
    mkdirSync(join(root, folder), { recursive: true })
  writeFileSync(join(root, mainConfig), '')
  writeFileSync(join(root, 'usr/lib/sysctl.d/50-default.conf'), '')
  if (link) symlinkSync('../sysctl.conf', join(root, 'etc/sysctl.d', link))
  for (const shell of ['dash', 'bash'])
    expect(execFileSync(shell, ['-c', `${bootFile}boot_file "$0"`, root], { encoding: 'utf8' })).toBe(
      `${expected}\n`,
    )
})
