import { spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'
import { onEach } from './variables.js'

/** A fake `k3s --version`. Like k3s, it prints its own file name, which is a temporary name during validation. */
const k3s = `echo "$(basename "$0") version v1.34.1+k3s1 (24fc436e)"; echo "go version go1.24.6"`

it.each([
  ['accepts the requested release', k3s, 'v1.34.1+k3s1', 0, ''],
  ['accepts any release if none is requested', k3s, null, 0, ''],
  ['rejects a different release', k3s, 'v1.34.2+k3s1', 1, 'not k3s v1.34.2+k3s1'],
  ['rejects an HTML page', 'echo "<html>"', null, 1, 'not k3s'],
  ['rejects a binary for another architecture', 'exit 126', null, 1, 'not k3s'],
])('validates a file before installing it as k3s: %s', (_, script, release, status, message) => {
  const file = join(temporaryFolder({ '.tsplay.2a5f': `#!/bin/sh\n${script}\n` }), '.tsplay.2a5f')
  chmodSync(file, 0o755)
  const magic = { groups: { server: ['s'], agent: [] }, ansible_play_hosts: ['s'], facts: { k3s: {} } }
  const given = { s: { magic, vars: { k3s_release: release } } }
  const check = String(onEach(['k3s_cluster', 'k3s_service'], given, 'k3s_validate_command').s)
  const ran = spawnSync('sh', ['-c', check.replace('%s', file)], { encoding: 'utf8' })
  expect(ran.status, ran.stderr).toBe(status)
  expect(ran.stderr).toContain(message)
})
