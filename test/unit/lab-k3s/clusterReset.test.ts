import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { buildConfig } from '../../lab/k3s/src/config/config.js'
import { serverFlags } from '../../lab/k3s/src/config/flags.js'
import { directories } from '../../lab/k3s/src/core/start.js'
import { seal } from '../../lab/k3s/src/operations/bootstrap.js'
import { clusterReset } from '../../lab/k3s/src/operations/clusterReset.js'
import { encodeSnapshot } from '../../lab/k3s/src/operations/snapshotFile.js'
import { emptyKv } from '../../lab/k3s/src/store/kv.js'

it('restores with the correct token in the same second as a failed attempt', async () => {
  const data = fs.mkdtempSync(path.join(os.tmpdir(), 'k3s-reset-'))
  vi.useFakeTimers({ toFake: ['Date'] })
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  vi.spyOn(process, 'exit').mockImplementation((code) => {
    throw new Error(`exit ${code}`)
  })
  onTestFinished(() => {
    vi.useRealTimers()
    vi.restoreAllMocks()
    fs.rmSync(data, { recursive: true })
  })
  const kv = emptyKv()
  kv.data.set('/bootstrap', { value: seal({}, 'old'), mod: 1, created: 1 })
  const snapshot = path.join(data, 'snapshot')
  fs.writeFileSync(snapshot, encodeSnapshot(kv))
  const restore = (token: string): Promise<void> => {
    const argv = [
      `--data-dir=${data}`,
      `--token=${token}`,
      '--node-name=one',
      '--node-ip=127.0.0.1',
      `--cluster-reset-restore-path=${snapshot}`,
    ]
    const config = buildConfig({ name: 'server', usage: '', flags: serverFlags }, [], argv, {})
    return clusterReset(config, directories(config))
  }
  await expect(restore('new')).rejects.toThrow('encrypted with different token')
  await expect(restore('old')).rejects.toThrow('exit 0')
  await expect(restore('old')).rejects.toThrow('exit 0')
})
