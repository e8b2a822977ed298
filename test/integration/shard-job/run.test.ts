import { execFileSync } from 'node:child_process'
import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { openBundle, writeFiles } from '../../../runner/app/shard-job/bundle.js'
import { keepExtending } from '../../../runner/app/shard-job/deadline.js'
import { openCluster, startJob } from '../../../runner/app/shard-job/job.js'
import { jobManifest } from '../../../runner/app/shard-job/manifests.js'
import type { PodRequest } from '../../../runner/app/shard-job/request.js'
import { kubernetesTools } from '../../support/api-server.js'
import { useApiServer } from '../../support/kubernetes.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const keyOf = (passphrase?: string) =>
  generateKeyPairSync('ed25519').privateKey.export({
    type: 'pkcs8',
    format: 'pem',
    ...(passphrase && { cipher: 'aes-256-cbc', passphrase }),
  }) as string

const site = '- hosts: all\n  gather_facts: false\n  tasks: [{ ping: }]\n'
const inventory = (vars = '') =>
  `web: { hosts: { h1:, h2: }, vars: { ansible_host: 127.0.0.1, ansible_port: 1, ${vars} } }\n`

let dir: string
beforeEach(() => {
  dir = temporaryFolder({
    key: keyOf(),
    'home/.ssh/known_hosts': '# none\n',
    'home/.ssh/id_ed25519': keyOf(),
  })
  vi.stubEnv('HOME', join(dir, 'home'))
})
afterEach(() => void vi.unstubAllEnvs())

type Options = NonNullable<Parameters<typeof play>[1]> & { book?: string; key?: boolean }

function onKubernetes({ book = site, key = true, args = [], files, ...options }: Options) {
  const baseArgs = [
    '--on=kubernetes',
    '--shards=2',
    '--image=tsplay:1',
    ...(key ? [`--private-key=${dir}/key`] : []),
  ]
  return play(book, {
    dir,
    files: { 'inventory.yaml': inventory(), ...files },
    args: [...baseArgs, ...args],
    ...options,
  })
}

async function printManifests(options: Options) {
  const ran = await onKubernetes({ ...options, args: ['--print-manifests', ...(options.args ?? [])] })
  expect(ran.exitCode, ran.stderr).toBe(0)
  const [secret, job] = parseAllDocuments(ran.stdout).map((document) => document.toJS())
  const { request, files } = openBundle(Buffer.from(secret.data.bundle, 'base64'))
  const names = files
    .filter(({ path, content }) => content && path.startsWith(dir))
    .map(({ path }) => relative(dir, path))
  return {
    job,
    request: request as PodRequest,
    files,
    names: names.sort(),
    text: ran.stdout,
    stderr: ran.stderr,
  }
}

describe('the Secret', () => {
  it('contains only the files that the run uses', async () => {
    const sent = {
      'roles/r/tasks/main.yaml': '- script: run.sh\n',
      'roles/r/files/run.sh': 'true\n',
      'roles/r/vars/later.yaml': 'a: 1\n',
      'group_vars/web.yaml': 'b: 1\n',
      'conf/app.ini': 'x\n',
      'files/.profile': 'y\n',
      'more/data': 'z\n',
    }
    const others = {
      '.env': 'TOKEN=1',
      'vault-password': 'p',
      'roles/unused/tasks/main.yaml': '[]',
      'roles/r/.env': '',
    }
    const book = '- hosts: all\n  roles: [r]\n  tasks: [{ copy: { src: conf/app.ini, dest: /a } }]\n'
    const { names, files } = await printManifests({
      book,
      files: { ...sent, ...others },
      args: ['--send=more'],
    })
    expect(names).toEqual(
      [...Object.keys(sent), 'home/.ssh/known_hosts', 'inventory.yaml', 'key', 'play.yaml'].sort(),
    )
    const pod = temporaryFolder()
    writeFiles(files, pod)
    for (const name of names)
      expect(readFileSync(join(pod, dir, name))).toEqual(readFileSync(join(dir, name)))
  })

  it('omits Terraform state, and unreferenced secrets and variable files', async () => {
    const hosts = { web: { hosts: { h3: { ansible_host: '127.0.0.1', ansible_port: 1 } } } }
    const outputs = { inventory: { value: hosts }, password: { value: 'MARKER' } }
    const sent = {
      'files/named.key': keyOf(),
      'vars/named-secrets.yml': 'a: 1',
      'vars/looked-up.yml': 'a: 1',
      'templates/secret.yaml.j2': 'password: {{ a }}',
      'roles/unused/functions/f.ts': 'export const f = () => 1',
    }
    const others = {
      'state/terraform.tfstate': JSON.stringify({ version: 4, lineage: 'MARKER', outputs }),
      'files/tls.pem': `${keyOf()}MARKER`,
      'files/.env': 'A=MARKER',
      'files/db.conf': 'password = MARKER',
      'vars/production.yml': 'a: MARKER',
      'roles/unused/files/data': 'MARKER',
    }
    const tasks = `copy: { src: named.key, dest: /a } }, { include_vars: named-secrets.yml }, { debug: { msg: "{{ lookup('file', 'vars/looked-up.yml') }}" }`
    const { names, files, request, stderr } = await printManifests({
      book: site.replace('ping:', tasks),
      files: { ...sent, ...others },
      args: ['-i', join(dir, 'state')],
    })
    expect(names).toEqual(
      [...Object.keys(sent), 'home/.ssh/known_hosts', 'inventory.yaml', 'key', 'play.yaml'].sort(),
    )
    expect(JSON.stringify([request, files.map(({ content }) => String(content))])).not.toContain('MARKER')
    expect(Object.values(request.inventories)).toMatchObject([{ web: { hosts: ['h3'] } }])
    for (const name of names) expect(stderr).toContain(name)
    expect(stderr).toContain('not files/.env: it looks like a secret')
  })

  it('contains the answers to prompts, which stay out of the Job', async () => {
    const { request, job } = await printManifests({
      book: site.replace('  tasks', '  vars_prompt: [{ name: pin }, { name: second, prompt: pin }]\n  tasks'),
      files: { key: keyOf('typed-passphrase') },
      args: ['-J', '-K', '-e', 'token=typed-token'],
      answers: ['typed-vault', 'typed-sudo', 'typed-pin', 'typed-second', 'typed-passphrase'],
    })
    expect(request).toMatchObject({
      passwords: { become: 'typed-sudo', vault: [{ password: 'typed-vault' }] },
      answers: { pin: ['typed-pin', 'typed-second'], [`Passphrase of ${dir}/key`]: ['typed-passphrase'] },
    })
    expect(JSON.stringify(job)).not.toContain('typed')
  })

  it('contains a private key from the inventory only with --send', async () => {
    const files = {
      'inventory.yaml': inventory(`ansible_ssh_private_key_file: ${dir}/other`),
      other: keyOf(),
    }
    expect((await onKubernetes({ files })).stderr).toContain(`hint: add --send ${dir}/other`)
    expect((await printManifests({ files, args: ['--send=other'] })).names).toContain('other')
  })
})

describe('validation before contacting the cluster', () => {
  const task = (text: string) => ({ book: site.replace('ping:', text) })
  it.each<[string, Options]>([
    ['the pods would have no key for h1', { key: false }],
    [
      'conf/tls.pem looks like a secret',
      { ...task('copy: { src: conf/, dest: /a }'), files: { 'conf/tls.pem': keyOf() } },
    ],
    [
      'ansible.cfg:2:1 names a key or password',
      { key: false, files: { 'ansible.cfg': '[defaults]\nprivate_key_file=key\n' } },
    ],
    ['wrong passphrase', { files: { key: keyOf('right-one') }, answers: ['wrong-one'] }],
    ['nothing cannot be sent to the pods', { args: ['--send=nothing'] }],
    ['pods cannot save the keys', { args: ['--host-key-checking=accept-new'] }],
    ['h1 is the controller', { args: ['-c', 'local'] }],
    ['a task on the controller cannot run in shards', task('ping:, delegate_to: localhost')],
    ["'fetch' cannot run in shards", task('fetch: { src: a, dest: b }')],
    ["'run_once' cannot run in shards", task('ping:, run_once: true')],
    ['--resume cannot be used with --on kubernetes', { args: ['--resume'] }],
    ['--shard cannot be used with --on kubernetes', { args: ['--shard=1/2'] }],
  ])('reports: %s', async (message, options) => {
    const ran = await onKubernetes(options)
    expect(ran.stderr).toContain(message)
    expect(ran).toMatchObject({ exitCode: 1, events: [] })
  })

  it('rejects a project that is too large, and prints the limit', async () => {
    writeFileSync(join(dir, 'large'), randomBytes(1_100_000))
    const { stderr } = await onKubernetes({ args: ['--send=large'] })
    expect(stderr).toMatch(
      /too large to send: it has 10\d\d KiB .* the limit of a Secret is 1024 KiB\n.*are \S+\/large /,
    )
  })

  it('rejects --shards without --on, and --on without --shards and --image', async () => {
    expect((await play(site, { args: ['--shards=2'] })).stderr).toContain('--shards requires --on kubernetes')
    expect((await play(site, { args: ['--on=kubernetes'] })).stderr).toMatch(
      /requires --shards[\s\S]*requires --image/,
    )
  })

  it('reports that kubectl is missing', async () => {
    vi.stubEnv('PATH', dir)
    expect((await onKubernetes({})).stderr).toContain('the cluster cannot be used: kubectl is not in PATH')
  })
})

it('a task in a pod fails if it reads an environment variable of the controller', async () => {
  vi.stubEnv('TSPLAY_WITHHELD', 'OTHER=OF_CONTROLLER')
  const read = (name: string) =>
    play(site.replace('ping:', `debug: { msg: "{{ lookup('env', '${name}') | default(1) }}" }`))
  expect((await read('OF_CONTROLLER')).stdout).toContain('is set on the controller, but is not sent to pods')
  expect((await read('OF_NOBODY')).exitCode).toBe(0)
})

describe('with an API server', () => {
  const server = useApiServer()
  beforeEach(() => {
    vi.stubEnv('KUBECONFIG', join(server.home(), 'kubeconfig'))
    vi.stubEnv('PATH', `${kubernetesTools}/server/bin:${process.env.PATH}`)
  })

  it('prints valid manifests with the example patch from the docs applied', async () => {
    const [, patch = ''] = /```yaml\n([^`]*)/.exec(readFileSync('docs/large-fleets.md', 'utf8'))!
    const { text, job } = await printManifests({
      files: { 'patch.yaml': patch },
      args: ['--job-patch=patch.yaml'],
    })
    expect(job.spec).toMatchObject({ completions: 2, parallelism: 10 })
    expect(job.spec.template.spec.containers).toMatchObject([
      { image: 'tsplay:1', resources: { requests: { memory: '1Gi' } } },
    ])
    const created = execFileSync('kubectl', ['create', '--dry-run=server', '--filename=-'], { input: text })
    expect(String(created)).toMatch(/^secret\/tsplay-\w+ created.*\njob.batch\/tsplay-\w+ created/)
  })

  it('pins the context and namespace, and keeps extending the deadline of the Job', async () => {
    const kubeconfigCopy = join(dir, 'kubeconfig')
    writeFileSync(kubeconfigCopy, readFileSync(process.env.KUBECONFIG!))
    vi.stubEnv('KUBECONFIG', kubeconfigCopy)
    const kubectl = await openCluster(undefined, undefined)
    for (const words of ['set-context --current --namespace=other', 'set-context empty', 'use-context empty'])
      execFileSync('kubectl', ['config', ...words.split(' ')])
    const settings = { name: 'pinned', namespace: undefined, image: 'tsplay:1', shards: 1, mounts: [] }
    const job = jobManifest(settings)
    await startJob(kubectl, settings, job, Buffer.from('bundle'))
    const spec = async () => JSON.parse(await server.kubectl('get', 'job/pinned', '--output=json')).spec
    expect(await spec()).toMatchObject({
      suspend: false,
      activeDeadlineSeconds: 180,
      ttlSecondsAfterFinished: 120,
    })

    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] })
    const stop = keepExtending(kubectl, 'pinned', job.spec, expect.fail)
    vi.advanceTimersByTime(20_000)
    stop()
    vi.useRealTimers()
    await expect.poll(spec, { timeout: 30_000 }).toMatchObject({ activeDeadlineSeconds: 200 })
    await kubectl.run(['delete', 'job/pinned', 'secret/pinned', '--wait=false'])
  })

  it.each([
    ['--job-patch cannot change backoffLimitPerIndex', 'spec: { backoffLimitPerIndex: 3 }'],
    ['the Job cannot be created', 'spec: { parallelism: -1 }'],
  ])('reports "%s" and leaves nothing behind', async (message, patch) => {
    const ran = await onKubernetes({ files: { 'patch.yaml': patch }, args: ['--job-patch=patch.yaml'] })
    expect([ran.exitCode, ran.stderr]).toEqual([1, expect.stringContaining(message)])
    expect(await server.kubectl('get', 'jobs,secrets', '--output=name')).toBe('')
  })
})
