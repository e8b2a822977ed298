import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { download } from '../../../roles/lib/backup/volumes/files.js'
import { stageChanges } from '../../../roles/lib/backup/volumes/pause.js'
import { outputOf } from '../../../roles/lib/volumes/copy/pipe.js'
import { listUsers, sendAll, sendFile } from '../../../roles/lib/volumes/copy/scripts.js'
import { valuesOf } from '../../../roles/lib/volumes/copy/shell.js'
import { renderScript } from '../../../runner/transport/session/script.js'
import { needsTools } from '../../support/tools.js'
import { checker, unpackByHand, writer } from '../../support/volumes/database.js'
import { localNodes, shell, volumesDir } from '../../support/volumes/nodes.js'

// A pod is a process in a cgroup of this machine, below one that the test creates. Only root can do that.
needsTools('python3', 'setsid', 'unshare')

const hierarchies = [
  ['v1', '/sys/fs/cgroup/freezer', 'tasks', 'freezer.state', 'THAWED'],
  ['v2', '/sys/fs/cgroup/unified', 'cgroup.controllers', 'cgroup.freeze', '0'],
  ['v2', '/sys/fs/cgroup', 'cgroup.controllers', 'cgroup.freeze', '0'],
].filter(([, top, sign]) => existsSync(join(top!, sign!)))

const directory = { name: 'pvc-1', path: `${volumesDir}/pvc-1` }
const values = valuesOf(directory, 'backup')

describe.skipIf(process.getuid?.() !== 0).each(hierarchies)(
  'with cgroup %s',
  (version, top, _sign, control, thawed) => {
    async function startPod() {
      const nodes = localNodes()
      const [uid, path] = [randomUUID(), nodes.pathOn('a', directory.path)]
      const cgroups = join(top!, `tsplay-test-${uid}`)
      const group = join(
        cgroups,
        version === 'v1' ? `pod${uid}` : `kubepods-pod${uid.replaceAll('-', '_')}.slice`,
      )
      const children: ChildProcess[] = []
      /** Starts a process that has the volume as a mount of its own. */
      const start = (command: string, inPod = true) => {
        const enter = inPod ? `echo $$ >${group}/main/cgroup.procs;` : ''
        const script = `${enter} mkdir -p ${nodes.top}/data; mount --bind ${path} ${nodes.top}/data; cd ${nodes.top}/data; exec ${command}`
        children.push(spawn('unshare', ['--mount', 'sh', '-ec', script, writer], { stdio: 'ignore' }))
        return children.at(-1)!
      }
      for (const folder of [`${group}/main`, path]) mkdirSync(folder, { recursive: true })
      onTestFinished(async () => {
        shell(group, `echo ${thawed} >${control}`)
        await Promise.all(
          children.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')),
        )
        for (const folder of [`${group}/main`, group, cgroups]) rmdirSync(folder)
      })
      const main = start('python3 -c "$0"')
      await expect.poll(() => existsSync(join(path, 'counter'))).toBe(true)
      const host = nodes.host('a')
      const pause = {
        pods: [{ kind: 'Pod' as const, metadata: { name: 'bank', uid } }],
        directories: [directory],
        seconds: 10,
        room: 1e6,
        cgroups,
      }
      return {
        ...{ nodes, host, path, pause, start, main },
        isPaused: () => readFileSync(join(group, control!), 'utf8').trim() !== thawed,
        firstPass: (copy = join(nodes.top, randomUUID())) => {
          mkdirSync(copy)
          return download(outputOf(host, sendAll(values)), copy, 'files.tar').then(() => copy)
        },
        /** Makes each call of tar on the host run `script` first. */
        beforeTar(script: string) {
          const bin = nodes.pathOn('bin', volumesDir)
          nodes.sh(
            'bin',
            volumesDir,
            `printf '#!/bin/sh\\n%s\\nexec %s "$@"\\n' '${script}' "$(command -v tar)" >tar; chmod +x tar`,
          )
          const { stream } = host
          host.stream = (each, pipes) => stream!({ ...each, body: `PATH=${bin}:$PATH\n${each.body}` }, pipes)
        },
      }
    }

    it('each of 20 copies of a busy database is whole, and a plain tar is not', async () => {
      const { nodes, host, path, pause, firstPass, isPaused } = await startPod()
      const verdictOf = (script: string, copy = '') => {
        const folder = join(nodes.top, randomUUID())
        mkdirSync(folder)
        return shell(folder, `${script}\npython3 -c "$checker"; rm -r "$PWD"`, { copy, checker })
      }
      const verdicts = new Set<string>()
      for (let count = 0; count < 20; count++) {
        const copy = await firstPass()
        await stageChanges(host, pause)
        for (const name of ['names', 'changes.tar'])
          await download(outputOf(host, sendFile({ ...values, name })), copy, name)
        verdicts.add(verdictOf(unpackByHand, copy))
      }
      expect([...verdicts].map((verdict) => verdict.split(' ')[0])).toEqual(Array(20).fill('whole'))
      expect(isPaused()).toBe(false)
      await expect.poll(() => verdictOf(`tar -c -C ${path} . 2>/dev/null | tar -x`)).toMatch(/^torn/)
    })

    it('takes a write through mmap to a page that was dirty before', async () => {
      const { nodes, host, path, pause, start, firstPass } = await startPod()
      const mapper = `python3 -c "import mmap, os, signal; open('mapped', 'w').write('0'); m = mmap.mmap(os.open('mapped', os.O_RDWR), 1); m[:] = b'1'; signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1]); signal.sigwait([signal.SIGUSR1]); m[:] = b'2'; signal.pause()"`
      const child = start(mapper)
      await setTimeout(3100)
      const copy = await firstPass()
      child.kill('SIGUSR1')
      await expect.poll(() => readFileSync(join(path, 'mapped'), 'utf8')).toBe('2')
      await stageChanges(host, pause)
      expect(
        shell(
          copy,
          `tar -xOf files.tar ./mapped; tar -xOf ${nodes.pathOn('a', values.work)}/changes.tar ./mapped`,
        ),
      ).toBe('12')
    })

    it('the pause ends by itself if its script is killed', async () => {
      const { host, pause, firstPass, isPaused, beforeTar, nodes } = await startPod()
      await firstPass()
      let child: ChildProcess
      host.stream = (script) => {
        const text = nodes.pathOn('a', String(renderScript(script)))
        child = spawn('sh', ['-c', text], { detached: true, stdio: 'ignore' })
        return new Promise(() => undefined)
      }
      beforeTar('sleep 3')
      void stageChanges(host, { ...pause, seconds: 3 })
      await expect.poll(isPaused).toBe(true)
      process.kill(-child!.pid!, 'SIGKILL')
      await once(child!, 'exit')
      expect(isPaused()).toBe(true)
      await expect.poll(isPaused).toBe(false)
    })

    it('fails if the pause is too short, or the node has no room', async () => {
      const { host, pause, firstPass, isPaused, beforeTar } = await startPod()
      await firstPass()
      await expect(stageChanges(host, { ...pause, room: 100 })).rejects.toThrow(
        'need more than the 1 MiB that a can spare',
      )
      beforeTar('sleep 2')
      await expect(stageChanges(host, { ...pause, seconds: 1 })).rejects.toThrow(
        /a pause of 1 s was too short.*Raise cluster_backup_pause/,
      )
      expect(isPaused()).toBe(false)
    })

    it('fails if the pod does not stay paused', async () => {
      const { host, pause, firstPass, beforeTar, main } = await startPod()
      await firstPass()
      main.kill('SIGSTOP')
      // Only with v2 can a frozen process be killed.
      beforeTar(
        version === 'v2'
          ? `kill -9 ${main.pid}; sleep 0.5`
          : `for file in ${pause.cgroups}/*/${control}; do echo ${thawed} >$file; done`,
      )
      await expect(stageChanges(host, pause)).rejects.toThrow('its pod did not stay paused')
    })

    it('fails if a process outside the pod mounts the volume', async () => {
      const { host, pause, firstPass, start, main } = await startPod()
      const stranger = start('sleep 600', false)
      await expect
        .poll(async () =>
          String((await host.run(listUsers(values))).stdout)
            .split('\n')
            .sort(),
        )
        .toEqual(['', `${main.pid}`, `${stranger.pid}`].sort())
      await firstPass()
      await expect(stageChanges(host, pause)).rejects.toThrow('a process outside its pods can write to it')
    })
  },
)
