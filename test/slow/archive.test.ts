import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { openLab } from '../lab/lab.js'
import { ourLabDir } from '../lab/ours.js'

const root = resolve(import.meta.dirname, '../..')
const lab = openLab(ourLabDir())
const dir = mkdtempSync(join(tmpdir(), 'tsplay-archive-'))
/** The host on which the archive is installed. It has no Node.js. */
const controller = 'agent-2'
const addressOf = (name: string): string => lab.hosts.find((host) => host.name === name)!.address
const resetHosts = () => Promise.all([controller, 'server-1', 'agent-1'].map((name) => lab.fresh(name)))
const firstBlock = (page: string, language: string): string =>
  readFileSync(join(root, page), 'utf8').split(`\`\`\`${language}\n`)[1]!.split('```')[0]!

/** Runs a script on the controller as a user, and returns its output. */
async function run(script: string): Promise<string> {
  const prelude = 'set -e; PATH=$HOME/.local/bin:$PATH'
  const { code, stdout, stderr } = await lab.exec(controller, `${prelude}\n${script}`)
  expect(code, stdout + stderr).toBe(0)
  return stdout
}

/** Copies files into the home directory on the controller. */
function upload(...paths: string[]): void {
  const login = ['-F', 'none', '-i', `${lab.dir}/id_ed25519`, `-oUserKnownHostsFile=${lab.dir}/known_hosts`]
  execFileSync('scp', ['-qr', ...login, ...paths, `debian@${addressOf(controller)}:`])
}

beforeAll(async () => {
  await resetHosts()
  if (process.env.TSPLAY_BUILT !== '1') execFileSync('npm', ['run', 'build'], { cwd: root })
  const archive = execFileSync('sh', [join(root, 'scripts/archive.sh'), dir], { encoding: 'utf8' }).trim()
  writeFileSync(join(dir, 'default_value.ts'), firstBlock('docs/custom-modules.md', 'ts'))
  upload(archive, `${archive}.sha256`, join(dir, 'default_value.ts'))
  upload(...['id_ed25519', 'known_hosts', 'k3s'].map((name) => join(lab.dir, name)))
  await run('chmod 600 id_ed25519; mv id_ed25519 known_hosts .ssh/')
}, 900_000)
afterAll(async () => {
  rmSync(dir, { recursive: true, force: true })
  await resetHosts()
})

it('is installed as docs/install.md says, without Node.js', async () => {
  expect(await run('command -v node npm || true')).toBe('')
  const output = await run(`${firstBlock('docs/install.md', 'sh')}tsplay --version`)
  expect(output).toMatch(/^tsplay-\S+-linux-\w+\.tar\.gz: OK\ntsplay \d+\.\d+\.\d+\n$/)
})

it('creates a cluster on other hosts', async () => {
  const hosts = `--server ${addressOf('server-1')} --agent ${addressOf('agent-1')}`
  const output = await run(`tsplay init ${hosts} --user debian --k3s-version ${lab.releases[0]}
tsplay -i inventory.yaml cluster.yaml -e airgap_dir="$HOME/k3s"`)
  expect(output).toMatch(/agent-1 +Ready/)
})

it('compiles the copy of a role', async () => {
  const output = await run(`mkdir roles; cp -r .local/lib/tsplay/roles/kube_status roles/
sed -i "s/'VERSION'/'COPIED'/" roles/lib/status/status-text.ts
tsplay -i inventory.yaml status.yaml`)
  expect(output).toMatch(/STATUS +COPIED/)
})

it('runs a custom module, also over a kept connection', async () => {
  const task = '{ default_value: { path: /home/debian/settings, key: A, value: b } }'
  const output = await run(`mkdir library; mv default_value.ts library/
echo '- { hosts: server, gather_facts: false, tasks: [${task}] }' >play.yaml
ssh ${addressOf('server-1')} touch settings
tsplay -i inventory.yaml play.yaml --keep-connections 60
pgrep -c tsplay-keeper
ssh ${addressOf('server-1')} cat settings`)
  expect(output).toMatch(/\n1\nA="b"\n$/)
})
