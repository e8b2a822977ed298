import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'

const script = readFileSync(
  new URL('../../../roles/k3s_cluster/files/stalled-cache.sh', import.meta.url),
  'utf8',
)

/** Each request takes the next line of the file `cached` or `stored`: the versions of the Secrets, or `down`. */
const server = `sleep() { :; }
journalctl() { echo 'Timeout: Too large resource version: 9, current: 5'; }
kubectl() {
  case $3 in *resourceVersion=0) file=cached ;; *) file=stored ;; esac
  read -r line <$file; sed -i 1d $file
  [ "$line" != down ] || return 1
  for version in $line; do printf '{"metadata":{"name":"a","uid":"u","resourceVersion":"%s"},"data":{"key":"c2VjcmV0"}}' $version; done
}
`

it.each([
  ['keeps a deleted Secret', '1 5\n1 5\n', '1\n1\n', 'stalled\n'],
  ['lacks a change', '5\n5\n', '9\n9\n', 'stalled\n'],
  ['is current', '5\n5\n', '5\n5\n', ''],
  ['catches up', '5\n9\n', '9\n9\n', ''],
  ['misses a Secret that came and went', '5\n5\n', '5 9\n5\n', ''],
  ['cannot be compared', '5\n5\n', 'down\n', ''],
])('judges a cache that %s', (_, cached, stored, verdict) => {
  const cwd = temporaryFolder({ cached, stored })
  expect(execFileSync('sh', ['-c', server + script, 'sh', 'k3s', 'kubectl'], { cwd, encoding: 'utf8' })).toBe(
    verdict,
  )
})
