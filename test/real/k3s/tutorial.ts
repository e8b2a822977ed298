import assert from 'node:assert/strict'
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Lab, stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { manualHosts, tutorialBlocks } from '../../lab/operator/manual.js'
import { requireSudoPassword, setUpHome, sudoPassword, type } from '../../lab/operator/workstation.js'
import { labFiles } from '../../lab/paths.js'
import { labVariables } from '../driver/inventory.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { removeNameServers } from './services.js'

const hosts = Object.values(manualHosts)
const placesOf = ({ dir }: Lab) => ({ home: join(dir, 'operator'), cwd: join(dir, 'operator/shop') })

async function prepare(lab: Lab, program: string): Promise<void> {
  const { home, cwd } = placesOf(lab)
  await isolateNetwork(lab.dir, stateOf(lab.dir))
  removeNameServers(lab, hosts)
  await requireSudoPassword(lab, hosts)
  rmSync(home, { recursive: true, force: true })
  setUpHome(lab, home, program)
  const k3s = join(labFiles(lab.dir).k3s, lab.releases[0]!, 'k3s')
  const kubectl = `#!/bin/sh\nK3S_DATA_DIR=~/.k3s KUBECONFIG=~/.kube/config exec '${k3s}' kubectl "$@"\n`
  writeFileSync(join(home, 'bin/kubectl'), kubectl, { mode: 0o755 })
  const { airgap_dir, extra_server_args, extra_agent_args } = labVariables(lab)
  mkdirSync(join(cwd, 'group_vars'), { recursive: true })
  writeFileSync(
    join(cwd, 'group_vars/all.yaml'),
    JSON.stringify({ airgap_dir, extra_server_args, extra_agent_args }),
  )
}

/** The hosts cannot pull images, and the busybox of their release may have another tag than that of the tutorial. */
async function withLocalImage(lab: Lab, block: string): Promise<string> {
  const image = /\S+-busybox:\S+/
  if (!image.test(block)) return block
  const { stdout } = await lab.exec('server-1', `echo ${sudoPassword} | sudo -S k3s ctr images ls -q`)
  return block.replace(image, image.exec(stdout)?.[0] ?? assert.fail(`the release has no busybox: ${stdout}`))
}

async function follow(lab: Lab): Promise<void> {
  const [first = '', second = assert.fail('the tutorial needs two releases')] = lab.releases
  const [_installation, ...blocks] = tutorialBlocks(lab, first, second)
  let screens = ''
  for (const block of blocks) {
    assert.doesNotMatch(block, /^tsplay .* (-e|--yes)\b/m)
    const { code, screen } = await type(await withLocalImage(lab, block), placesOf(lab))
    appendFileSync(join(lab.dir, 'tutorial.log'), `$ ${block}${screen}\n\n`)
    assert.equal(code, 0, `${block}${screen}`)
    assert.equal(screen.match(/^sudo password/gm)?.length, block.match(/^tsplay (?!init)/gm)?.length, screen)
    screens += `${screen}\n`
  }
  assert.deepEqual(screens.match(/^The keys? of .*/gm), ['The keys of these 3 hosts are not known:'])
  assert.ok(!screens.includes(sudoPassword))
  assert.match(screens, /Hello from hello-/)
  const versions = [...screens.matchAll(/^\S+ +Ready +\S+ +\d\S+ +(v\S+)$/gm)].map(([, version]) => version)
  assert.deepEqual(versions, [first, first, first, second, second], 'the nodes that kubectl has listed')
  for (const host of hosts) assert.equal((await lab.exec(host, 'command -v k3s; pgrep k3s')).stdout, '')
}

/** Types docs/tutorial.md into a terminal, as a user who knows no host key and needs a password for sudo. */
export const tutorialScenario = (program: string): Scenario => ({
  lab: { nodes: 3, servers: 1, k3s: options.k3s },
  prepare: (lab) => prepare(lab, program),
  open: (lab) => lab,
  steps: { follow },
})
