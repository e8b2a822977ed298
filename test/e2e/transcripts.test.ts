import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { k3sHosts } from '../lab/k3s/hosts.js'
import { openLab, stateOf } from '../lab/lab.js'
import { requireSudoPassword, setUpHome, type } from '../lab/operator/workstation.js'
import { ourLabDir } from '../lab/ours.js'
import { program } from '../lab/program.js'
import { offerUpdates } from '../lab/traits/updates.js'
import { startMirror } from '../support/mirror.js'

// Each line `$ …` of a transcript runs in a terminal, and the files share one cluster. `npm run transcripts` rewrites them.
const folder = join(import.meta.dirname, 'transcripts')
const files = readdirSync(folder).sort()
const read = (file: string): string => readFileSync(join(folder, file), 'utf8')

const lab = openLab(ourLabDir())
const hosts = ['server-1', 'agent-1', 'agent-2']
const resetHosts = () => Promise.all(hosts.map((name) => lab.fresh(name)))
const mirror = await startMirror(join(lab.dir, 'k3s'))

// The real values have the length of the shown ones, so that lines break in the same places.
const [home, shownHome] = [mkdtempSync('/tmp/ts-'), '/home/operator']
const [subnet, shownSubnet] = [stateOf(lab.dir).subnet, '198.51.100']
const cwd = join(home, 'shop')

/** What differs from run to run. */
const examples: readonly (readonly [RegExp | string, string])[] = [
  [home, shownHome],
  [mirror.url, 'https://mirror.example'],
  [/(?<=CA )[\da-f]{12}/g, '0123456789ab'],
  [/(?<=-\d\d )\d\d:\d\d/g, '03:00'],
  [subnet, shownSubnet],
  [/\bshop-[a-z]{4}\b/g, 'shop-kqdt'],
  [/SHA256:\S{43}/g, 'SHA256:…'],
  [/\d{4}-\d\d-\d\d/g, '2026-01-01'],
  [/T\d\d(:?)\d\d:?\d\d(?=[.Z])/g, 'T03$100$100'],
  [/(?<=Done in |hosts?, )\d+\.\d s/g, '1.0 s'],
  // The duration of a step decides where its line breaks.
  [/\s{2,}\d+\.\d\s+s$/gm, ''],
]

const preparations: Readonly<Record<string, () => Promise<unknown>>> = {
  '2-first-contact.txt': () => requireSudoPassword(lab, hosts),
  '3-create.txt': () => requireSudoPassword(lab, hosts, false),
  '5-maintain.txt': () => k3sHosts(lab).sh('server-1', offerUpdates(false)),
  // Without Python, SQLite can be copied only while k3s is stopped.
  '6-restore.txt': () => k3sHosts(lab).sh('server-1', 'rm -f /usr/bin/python3'),
}

beforeAll(async () => {
  await resetHosts()
  setUpHome(lab, home, program)
  mkdirSync(join(cwd, 'group_vars'), { recursive: true })
  // The hosts have no internet access, and the stand-in has no pod network.
  const kubelet = 'kubelet-arg: [fail-cgroupv1=false]'
  const settings = {
    server_config_yaml: kubelet,
    agent_config_yaml: kubelet,
    airgap_dir: 'files',
    k3s_mirror: mirror.url,
    cluster_network_check: false,
    cluster_timeout_factor: 3,
  }
  writeFileSync(join(cwd, 'group_vars/all.yaml'), stringify(settings))
})
afterAll(async () => {
  mirror.close()
  rmSync(home, { recursive: true, force: true })
  await resetHosts()
})

async function replay(line: string): Promise<string> {
  const refusal = /# answer: (.*)/.exec(line)?.[1]
  const { code, screen } = await type(
    line.replaceAll(shownSubnet, subnet).replace(/backups\/shop\S+Z/, 'backups/*/*Z'),
    { home, cwd, refusal },
  )
  const shown = examples.reduce((text, [real, example]) => text.replaceAll(real, example), screen)
  return `${[`$ ${line}`, shown, code !== 0 && `[exit code ${code}]`].filter(Boolean).join('\n')}\n`
}

it.for(files)('%s', { timeout: 900_000 }, async (file) => {
  await preparations[file]?.()
  const screens = []
  for (const [, line] of read(file).matchAll(/^\$ (.*)$/gm)) screens.push(await replay(line!))
  await expect(screens.join('\n')).toMatchFileSnapshot(join(folder, file))
})
