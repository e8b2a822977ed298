import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { issue, type Pair } from '../../../lab/k3s/src/pki/issue.js'
import { watchDisks } from '../../../lab/roles/disks.js'
import { runInCheckMode } from '../../../lab/roles/operations/check.js'
import {
  batches,
  hosts,
  noChanges,
  type OperatedCluster,
  servers,
} from '../../../lab/roles/operations/cluster.js'
import { changedTasks, changes, failures } from '../../../lab/roles/play.js'

const tls = '/var/lib/rancher/k3s/server/tls'

export const describeCertificates = (cluster: OperatedCluster): void => {
  /** Creates an empty directory for CA files. */
  const emptyFolder = (subdir = ''): string => {
    const folder = join(cluster.lab.dir, 'ca')
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(join(folder, subdir), { recursive: true, mode: 0o700 })
    return join(folder, subdir)
  }
  const writeCaFiles = (cas: Record<string, Pair>, subdir = ''): string => {
    const folder = emptyFolder(subdir)
    for (const [name, { cert, key }] of Object.entries(cas)) {
      writeFileSync(join(folder, `${name}.crt`), cert)
      writeFileSync(join(folder, `${name}.key`), key, { mode: 0o600 })
    }
    return folder
  }
  const read = async (file: string): Promise<string> => (await cluster.k3s.sh('server-1', `cat ${file}`)).text
  /** Returns the distinct server CAs that the nodes use. */
  const activeCas = async (): Promise<string[]> => {
    const file = '/var/lib/rancher/k3s/agent/server-ca.crt'
    const found = await cluster.runOnAll(`cat ${tls}/server-ca.crt 2>/dev/null || cat ${file}`)
    return [...new Set(Object.values(found))]
  }
  /** Returns the distinct CA hashes in the tokens on all nodes. */
  const tokenCaHashes = async (): Promise<string[]> => {
    const files = '/etc/rancher/k3s/config.yaml /var/lib/rancher/k3s/server/token'
    const found = await cluster.runOnAll(`grep -oh "K10[0-9a-f]*" ${files} 2>/dev/null`)
    return [...new Set(Object.values(found).flatMap((text) => text.split('\n')))]
  }
  const expectConverged = async (): Promise<void> => {
    expect(await cluster.ready()).toEqual([...hosts].sort())
    expect(await tokenCaHashes()).toHaveLength(1)
    expect(await cluster.kubectl('get namespace precious -o name')).toContain('precious')
  }

  describe('certificates.yaml', () => {
    it('changes nothing by default, and fails if a certificate expires within min_days', async () => {
      const checkRun = await cluster.run('certificates', '-e', 'min_days=400')
      expect(checkRun.code).toBe(2)
      expect(failures(checkRun)).toMatch(/expire within 400 days[\s\S]*rotate=true/)
      expect(changes(checkRun)).toEqual(noChanges)
    })

    it('rejects any CA from a different root unless confirmed', async () => {
      const currentCa = { cert: await read(`${tls}/server-ca.crt`), key: await read(`${tls}/server-ca.key`) }
      const folder = writeCaFiles({
        'server-ca': currentCa,
        'client-ca': issue({ commonName: 'another', days: 30 }),
      })
      const written = await watchDisks(cluster.lab, hosts)
      const refused = await cluster.run('certificates', '-e', `ca_dir=${folder}`)
      expect(failures(refused)).toMatch(
        /^[^\n]*client-ca\.crt in .*is not signed by the current root CA[\s\S]*confirm=tsplay-lab/,
      )
      expect(await written()).toEqual([])
    })

    it('installs CAs signed by the current root one server at a time, and continues after a failed restart', async () => {
      const root = { cert: await read(`${tls}/server-ca.crt`), key: await read(`${tls}/server-ca.key`) }
      const intermediate = issue({ commonName: 'below the root', ca: root, isCa: true, days: 300 })
      // k3s's own script writes the files to tls/, so ca_dir is the parent directory.
      const folder = join(
        writeCaFiles({ 'server-ca': { ...intermediate, cert: intermediate.cert + root.cert } }, 'tls'),
        '..',
      )
      const before = await tokenCaHashes()
      const started = await cluster.startTimes()
      await runInCheckMode(cluster, 'certificates', [`ca_dir=${folder}`])
      const repair = cluster.injectStartFault('server-3')
      const failed = await cluster.run('certificates', '-e', `ca_dir=${folder}`)
      expect(failures(failed)).toContain('Restart k3s on server-3')
      expect((await cluster.startTimes())['agent-1']).toBe(started['agent-1'])
      expect(await tokenCaHashes()).toHaveLength(1)
      await repair()
      const ran = await cluster.run('certificates', '-e', `ca_dir=${folder}`)
      expect(failures(ran)).toBe('')
      // The first server has its own play, without batches.
      expect(batches(ran)).toEqual(hosts.slice(1))
      expect(await activeCas()).toEqual([(intermediate.cert + root.cert).trim()])
      // The tokens now contain the new CA hash that k3s computed.
      expect(await tokenCaHashes()).not.toEqual(before)
      await expectConverged()
      const again = await cluster.run('certificates', '-e', `ca_dir=${folder}`)
      expect([failures(again), changes(again)]).toEqual(['', noChanges])
    })

    it('installs a CA from a different root on all servers at once when confirmed', async () => {
      const other = issue({ commonName: 'another', days: 300 })
      const folder = writeCaFiles({ 'server-ca': other })
      const confirmedArgs = ['-e', `ca_dir=${folder}`, '-e', 'force=true', '-e', 'confirm=tsplay-lab']
      const ran = await cluster.run('certificates', ...confirmedArgs)
      expect(failures(ran)).toBe('')
      expect(await activeCas()).toEqual([other.cert.trim()])
      await expectConverged()
      const recheck = await cluster.run('cluster', '--check')
      expect(failures(recheck)).toBe('')
      expect(changedTasks(recheck)).toEqual([])
    })

    const serviceKeys = async (): Promise<string[]> => {
      const found = await Promise.all(servers.map((name) => cluster.k3s.sh(name, `cat ${tls}/service.key`)))
      return [...new Set(found.map(({ text }) => text))]
    }

    it('adds a service account key, keeps the current one, and continues after an interruption', async () => {
      const [before = ''] = await serviceKeys()
      const repair = cluster.injectStartFault('server-3')
      const failed = await cluster.run('certificates', '-e', 'service_account_key=true')
      expect(failures(failed)).toContain('on server-3')
      await repair()
      const ran = await cluster.run('certificates', '-e', 'service_account_key=true')
      expect(failures(ran)).toBe('')
      const keys = await serviceKeys()
      expect(keys).toHaveLength(1)
      expect(keys[0]!.endsWith(before)).toBe(true)
      expect(keys[0]!.match(/BEGIN/g)).toHaveLength(before.match(/BEGIN/g)!.length + 1)
      expect(changes(ran)['agent-1']).toBe(0)
      expect(failed.output + ran.output).not.toContain('PRIVATE KEY')
      await expectConverged()
    })

    it('installs a service account key without any CA', async () => {
      const [before = ''] = await serviceKeys()
      const folder = emptyFolder()
      const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
      const key = privateKey.export({ type: 'pkcs1', format: 'pem' }) + before
      writeFileSync(join(folder, 'service.key'), key, { mode: 0o600 })
      expect(failures(await cluster.run('certificates', '-e', `ca_dir=${folder}`))).toBe('')
      expect(await serviceKeys()).toEqual([key])
    })

    it('rotates the certificates of all nodes and deletes the old keys', async () => {
      const file = '/var/lib/rancher/k3s/agent/client-kubelet.crt'
      const before = await cluster.runOnAll(`sha256sum <${file}`)
      const ran = await cluster.run('certificates', '-e', 'rotate=true')
      expect(failures(ran)).toBe('')
      const after = await cluster.runOnAll(`sha256sum <${file}`)
      expect(hosts.filter((name) => after[name] === before[name])).toEqual([])
      const old = await cluster.runOnAll('ls -d /var/lib/rancher/k3s/*/tls-* 2>/dev/null')
      expect(Object.values(old).join('')).toBe('')
    })
  })
}
