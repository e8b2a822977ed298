import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { localController, runModule } from '../../support/cases.js'
import { findModule } from '../../support/library.js'
import { localHost } from '../../support/local-host.js'
import { temporaryFolder } from '../../support/playbook.js'

/** The API is down, and etcd listens on one address. */
const kubectlFor = (address: string): string => `#!/bin/sh
case $* in
  *'/metrics '*'--server=http://${address}:2381'*) echo 'etcd_server_has_leader 0' ;;
  *'/members '*'--server=https://${address}:2380'*) echo '[{"name":"s1-0123abcd","peerURLs":["https://[2001:db8::1]:2380"]}]' ;;
  *) echo 'connection refused' >&2; exit 1 ;;
esac
`

it.each(['127.0.0.1', '[::1]'])('k3s_cluster_info finds an etcd without a leader on %s', async (address) => {
  const dir = temporaryFolder({ kubectl: kubectlFor(address) })
  chmodSync(join(dir, 'kubectl'), 0o755)
  const target = { host: localHost(['dash']), controller: localController(dir) }
  const args = { kubectl: join(dir, 'kubectl'), pki: dir }
  const { fields } = await runModule(findModule('k3s_cluster_info')!, args, target, true)
  expect(fields).toMatchObject({ answered: false, leaderless: [{ name: 's1', address: '2001:db8::1' }] })
})
