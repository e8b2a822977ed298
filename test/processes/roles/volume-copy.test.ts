import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { download, unpackCopy } from '../../../roles/lib/backup/volumes/files.js'
import { copyChanges, copyInUse } from '../../../roles/lib/volumes/copy/copy.js'
import { lookAt } from '../../../roles/lib/volumes/copy/look.js'
import { outputOf, progressOf } from '../../../roles/lib/volumes/copy/pipe.js'
import { discard, place, sendFile } from '../../../roles/lib/volumes/copy/scripts.js'
import { valuesOf } from '../../../roles/lib/volumes/copy/shell.js'
import { needsTools } from '../../support/tools.js'
import { localNodes, volumesDir } from '../../support/volumes/nodes.js'
import { describeTree, makeTree } from '../../support/volumes/tree.js'

needsTools('python3', 'setsid')

const directory = { name: 'pvc-1', path: `${volumesDir}/pvc-1_shop_my orders` }
const { path, work } = valuesOf(directory)

function route() {
  const nodes = localNodes()
  const [source, target] = [nodes.host('a'), nodes.host('b')]
  return {
    nodes,
    route: { source, target, directory, progress: () => undefined },
    onSource: (script: string) => nodes.sh('a', path, script),
    onCopy: (script: string) => nodes.sh('b', `${work}/data`, script),
  }
}

/** A file that has just changed is taken again in any case, which would hide the faults of the comparison. */
const age = () => setTimeout(3100)

/** Random writes, deletions, renames, links and changes of type. */
const changes = (seed: number) => `python3 - <<'END'
import os, random, shutil
random.seed(${seed})
for _ in range(60):
    tops = sorted(top for top, _, _ in os.walk('.'))
    one, other = [os.path.join(random.choice(tops), random.choice(['a', 'a b', 'b', 'c', 'd\\ne'])) for _ in range(2)]
    try:
        random.choice([
            lambda: open(one, 'a').write(str(random.random())), lambda: open(one, 'r+').write('x'), lambda: os.mkdir(one), lambda: os.mkdir(one),
            lambda: os.rename(one, other), lambda: os.link(one, other), lambda: os.unlink(one), lambda: os.chmod(one, 0o750),
            lambda: os.symlink('/tsplay-test-nowhere/x', one), lambda: random.random() < 0.3 and shutil.rmtree(one),
        ])()
    except OSError:
        pass
END`

describe('the two passes', () => {
  it('keep odd names, each kind of file, and all metadata', async () => {
    const { route: each, onSource, onCopy } = route()
    onSource(`${makeTree}\npython3 -c "import socket; socket.socket(socket.AF_UNIX).bind('socket')"`)
    await age()
    await copyInUse(each)
    onSource(
      'echo more >>plain; mv deep moved; rm inner; mkdir inner; echo in >inner/file; rmdir empty; ln -s /tmp empty',
    )
    await copyChanges(each)
    expect(onCopy(describeTree)).toBe(onSource(describeTree))
  })

  it('give an equal tree after random changes', async () => {
    const routes = [1, 2, 3, 4, 5, 6].map((seed) => ({ seed, ...route() }))
    for (const { seed, onSource } of routes) onSource(`${changes(seed)}\n${changes(seed + 10)}`)
    await age()
    for (const { seed, route: each, onSource, onCopy } of routes) {
      await copyInUse(each)
      onSource(changes(seed + 20))
      await copyChanges(each)
      expect(onCopy(describeTree), `seed ${seed}`).toBe(onSource(describeTree))
    }
  })

  it('take only what has changed, or has arrived damaged', async () => {
    const { nodes, route: each, onSource, onCopy } = route()
    onSource('mkdir in; for name in same in/changed damaged; do echo one >$name; done')
    await age()
    const { run } = each.target
    each.target.run = (script) => {
      if (script.body.includes('-exec cksum')) onCopy('echo two >damaged')
      return run(script)
    }
    await copyInUse(each)
    onSource('echo two >in/changed')
    await copyChanges(each)
    expect(nodes.sh('a', work, "tr '\\0' ' ' <changed")).toBe('. ./damaged ./in ./in/changed ')
    expect(onCopy(describeTree)).toBe(onSource(describeTree))
  })

  it('notice a copy that differs afterwards', async () => {
    const { route: each, onSource, onCopy } = route()
    onSource('echo one >file')
    await age()
    await copyInUse(each)
    onCopy('chmod 400 file')
    await expect(copyChanges(each)).rejects.toThrow('has other times, modes, owners or links')
  })

  it('refuse two hosts with the same directory, and leave that alone', async () => {
    const { nodes, route: each, onSource } = route()
    onSource('echo one >file')
    await expect(copyInUse({ ...each, target: nodes.host('b', 'a') })).rejects.toThrow(
      'a and b share the disk',
    )
    expect(onSource('cat file')).toBe('one\n')
  })

  it('end at an interruption', async () => {
    const { route: each, onSource } = route()
    onSource('head -c 50000000 /dev/zero >large')
    const progress = progressOf({ ...each.source, isInterrupted: () => true }, 'the copy', 1)
    await expect(copyInUse({ ...each, progress })).rejects.toThrow('interrupted while it waited for the copy')
  })
})

it('puts back the directory that a copy has replaced, and never removes it again', async () => {
  const { nodes, route: each, onCopy } = route()
  nodes.sh('b', path, 'echo old >file')
  onCopy('echo new >file')
  expect((await each.target.run(place({ path, work, replaces: 'no' }))).code).toBe(1)
  await each.target.run(place({ path, work, replaces: 'yes' }))
  expect(nodes.sh('b', path, 'cat file')).toBe('new\n')
  for (const _ of [1, 2]) await each.target.run(discard({ path, work }))
  expect([nodes.sh('b', path, 'cat file'), existsSync(nodes.pathOn('b', work))]).toEqual(['old\n', false])
})

it('tells an absent, a reserved, an empty and a filled directory apart', async () => {
  const { nodes, route: each } = route()
  nodes.sh('a', volumesDir, 'touch b; mkdir -p c/lost+found d; head -c 3000000 /dev/urandom >d/.file')
  const { found, lacks } = await lookAt(
    each.source,
    [...'abcd'].map((name) => `${volumesDir}/${name}`),
    true,
  )
  expect([...found.values()].map(({ kind, kib }) => `${kind} ${Math.round(kib / 1024)}`)).toEqual([
    'absent 0',
    'file 0',
    'empty 0',
    'filled 3',
  ])
  expect([lacks, found.values().every(({ disk }) => disk!.freeKib > 0)]).toEqual([undefined, true])
})

describe('an archive writes nothing outside its volume', () => {
  it.each([
    [
      'through a link of the first archive',
      "add('files.tar', './door', link=outside); add('changes.tar', './door/file')",
    ],
    ['through its own link', "add('files.tar', './door', link=outside); add('files.tar', './door/file')"],
    [
      'through a relative link',
      "add('changes.tar', './door', link='../../../outside'); add('changes.tar', './door/file')",
    ],
    ['by an absolute name', "add('files.tar', outside + '/file')"],
    ['by a name with dots', "add('changes.tar', '../../../outside/file')"],
  ])('%s', async (_, members) => {
    const { nodes, route: each } = route()
    const [outside, copy] = [join(nodes.top, 'outside'), join(nodes.top, 'copy')]
    for (const folder of [outside, copy]) mkdirSync(folder)
    nodes.sh(
      'a',
      volumesDir,
      `printf 'd .\\0l ./door\\0' >names; python3 - <<'END'
import tarfile
outside = '${outside}'
def add(archive, name, link=''):
    with tarfile.open(archive, 'a') as tar:
        member = tarfile.TarInfo(name)
        member.type, member.linkname = (tarfile.SYMTYPE if link else tarfile.REGTYPE), link
        tar.addfile(member)
add('files.tar', './first'); add('changes.tar', './second')
${members}
END`,
    )
    let sums = ''
    for (const name of ['files.tar', 'names', 'changes.tar'])
      sums += await download(outputOf(each.source, sendFile({ work: volumesDir, name })), copy, name)
    writeFileSync(join(copy, 'SHA256SUMS'), sums)
    await expect(unpackCopy(copy, each.target, directory, () => undefined)).rejects.toThrow(
      'could not write the copy on b',
    )
    expect(readdirSync(outside)).toEqual([])
  })
})
