import { randomBytes } from 'node:crypto'
import { closeSync, openSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import type { Bench } from './bench.js'
import { renderInventory } from './lib/inventory.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { table } from './page.js'
import { measureTsplay, runProcess } from './process.js'
import type { TestBed } from './test-bed.js'

/** The size of a k3s binary. */
const mebibytes = 70
const rounds = 5
const path = '/opt/tsplay-bench-upload'

interface UploadSample {
  readonly seconds: number
  /** The data that the process read from disk, if known. */
  readonly diskMiB?: number
}

/** Uploads a large file to ten hosts concurrently, with `copy` (which verifies it on the host) and with scp. */
export const upload: Bench = {
  name: 'upload',
  run: {
    on: 'lab',
    async measure(bed) {
      const file = join(bed.folder, 'large')
      writeRandomFile(file)
      const uploaders = createUploaders(bed, file)
      const sent = new Map([...uploaders.keys()].map((name) => [name, [] as UploadSample[]]))
      for (let round = 0; round < rounds; round++)
        for (const [name, run] of uploaders) {
          await runOnAllHosts(bed, `rm -f ${path}; sync`)
          await evictFromPageCache(file)
          sent.get(name)!.push(await run())
          await runOnAllHosts(bed, `[ "$(wc -c <${path})" -eq ${mebibytes * 2 ** 20} ]`)
          console.log(`${name}: ${sent.get(name)!.at(-1)!.seconds.toFixed(2)} s`)
        }
      await runOnAllHosts(bed, `rm -f ${path}`)
      return describe(sent, bed.hosts.length)
    },
  },
}

const runOnAllHosts = (bed: TestBed, command: string): Promise<unknown> =>
  Promise.all(bed.hosts.map(({ name }) => bed.onHost(name, command)))

/** Evicts a file from the page cache, so that the next read comes from disk. */
const evictFromPageCache = (file: string): Promise<unknown> =>
  runProcess(['dd', `of=${file}`, 'oflag=nocache', 'conv=notrunc,fdatasync', 'count=0', 'status=none'])

function createUploaders(
  { hosts, access, write }: TestBed,
  file: string,
): Map<string, () => Promise<UploadSample>> {
  const inventory = write('upload-hosts.yaml', renderInventory(hosts, access))
  const task = `{ name: upload, copy: { src: ${file}, dest: ${path}, mode: "0644" } }`
  const playbook = write('upload.yaml', `- hosts: all\n  gather_facts: false\n  tasks:\n    - ${task}\n`)
  const options = [`UserKnownHostsFile=${access.knownHosts}`, 'IdentitiesOnly=yes', 'BatchMode=yes']
  const scp = `scp -q -F /dev/null -i ${access.key} ${options.map((one) => `-o ${one}`).join(' ')}`
  const addresses = hosts.map(({ address }) => address).join(' ')
  const all = `printf '%s\\n' ${addresses} | xargs -P ${hosts.length} -I HOST ${scp} ${file} ${access.user}@HOST:${path}`
  return new Map([
    ['scp, all at once', async () => ({ seconds: (await runProcess(['sh', '-c', all])).seconds })],
    [
      'tsplay, `copy`',
      async () => {
        const { seconds, stdout, usage } = await measureTsplay([
          '-i',
          inventory,
          playbook,
          '--output',
          'plain',
        ])
        checkRecap(stdout, hosts.length, hosts.length)
        return { seconds, diskMiB: usage.diskKiB / 1024 }
      },
    ],
  ])
}

/** Writes random data, so that it cannot be compressed in transit. */
function writeRandomFile(file: string): void {
  const descriptor = openSync(file, 'w', 0o600)
  for (let written = 0; written < mebibytes; written += 10) writeSync(descriptor, randomBytes(10 * 2 ** 20))
  closeSync(descriptor)
}

function describe(sent: ReadonlyMap<string, readonly UploadSample[]>, hosts: number): string {
  const medianSeconds = (samples: readonly UploadSample[]): number =>
    median(samples.map(({ seconds }) => seconds))
  const rate = (samples: readonly UploadSample[]): number => (mebibytes * hosts) / medianSeconds(samples)
  const [scp = [], tsplayTimes = []] = [...sent.values()]
  const rows = [...sent].map(([name, durations]) => {
    const disk =
      durations[0]?.diskMiB === undefined
        ? ''
        : median(durations.map(({ diskMiB = 0 }) => diskMiB)).toFixed(0)
    return [name, medianSeconds(durations).toFixed(2), rate(durations).toFixed(0), disk]
  })
  const head = [`${mebibytes} MiB to ${hosts} hosts`, 's', 'MiB/s in all', 'read from the disk, MiB']
  const share = formatAndCheck("share of scp's rate", rate(tsplayTimes) / rate(scp), '≥', 0.8)
  return `${table(head, rows)}\n\ntsplay reaches ${share} of the rate of scp. Medians of ${rounds}, in turns.`
}
