import { expect, it } from 'vitest'
import { savedVolumes } from '../../../roles/lib/backup/volumes/catalog.js'
import { unpackCopy } from '../../../roles/lib/backup/volumes/files.js'
import { valuesOf } from '../../../roles/lib/volumes/copy/shell.js'
import { unpackStored } from '../../support/stored.js'
import { needsTools } from '../../support/tools.js'
import { localNodes, volumesDir } from '../../support/volumes/nodes.js'
import { describeTree, makeTree } from '../../support/volumes/tree.js'

needsTools('python3')

// Only root can unpack its owners and its device.
it.skipIf(process.getuid?.() !== 0)('restores a volume from a backup of format 1', async () => {
  const nodes = localNodes()
  const [saved] = savedVolumes(unpackStored('volume-backup.tar.gz', nodes.top))!
  expect(saved).toMatchObject({
    claim: 'default/data-ledger-0',
    pvc: { metadata: { name: 'data-ledger-0' } },
    copy: { machine: 'x86_64', isEmpty: false },
  })
  const directory = { name: 'pvc-1', path: `${volumesDir}/pvc-1` }
  await unpackCopy(saved!.directory, nodes.host('a'), directory, () => undefined)
  const withoutTimes = (text: string) => text.replace(/\b\d{19}\b/g, '')
  expect(withoutTimes(nodes.sh('a', `${valuesOf(directory).work}/data/tree`, describeTree))).toBe(
    withoutTimes(nodes.sh('b', volumesDir, `${makeTree}\n${describeTree}`)),
  )
})
