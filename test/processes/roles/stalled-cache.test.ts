import { expect, it } from 'vitest'
import { shellNames } from '../../lab/modules/shells.js'
import { withPrograms } from './fake-programs.js'

const journalctl = "echo 'Timeout: Too large resource version: 9, current: 5'"

/** Each request takes the next line of the file `cached` or `stored`: the versions of the Secrets, or `down`. The last line stays. */
const kubectl = `case $3 in *resourceVersion=0) file=cached ;; *) file=stored ;; esac
read -r line <$file; sed -i '1{$!d}' $file
[ "$line" != down ] || exit 1
for version in $line; do items=$items,'{"metadata":{"name":"a","uid":"u","resourceVersion":"'$version'"},"data":{"key":"c2VjcmV0"}}'; done
echo "{\\"items\\":[\${items#,}]}"`

it.each(shellNames)('asks the API only if the log shows the symptom, under %s', async (shell) => {
  const calls = async (log: string) => {
    const { run, read } = withPrograms(
      { journalctl: log, kubectl: 'echo >>calls; exit 1' },
      { calls: '' },
      shell,
    )
    await run('k3s_stalled_cache', { unit: 'k3s' })
    return read('calls').length
  }
  expect([await calls('echo started'), await calls(journalctl)]).toEqual([0, 1])
})

it.each([
  ['keeps a deleted Secret', '1 5\n', '1\n', true],
  ['lacks a change', '5\n', '9\n', true],
  ['is current', '5\n', '5\n', false],
  ['catches up', '5\n9\n', '9\n', false],
  ['misses a Secret that came and went', '5\n', '5 9\n5\n', false],
  ['cannot be compared', '5\n', 'down\n', false],
])('judges a cache that %s', async (_, cached, stored, stalled) => {
  const { run } = withPrograms({ journalctl, kubectl }, { cached, stored })
  expect(await run('k3s_stalled_cache', { unit: 'k3s' })).toEqual({ stalled })
})
