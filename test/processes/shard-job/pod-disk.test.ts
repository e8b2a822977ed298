import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { openBundle, writeFiles } from '../../../runner/app/shard-job/bundle.js'
import { openPodDisk } from '../../../runner/app/shard-job/pod-disk.js'
import type { PodRequest } from '../../../runner/app/shard-job/request.js'
import { restrictDisk } from '../../../runner/disk.js'
import { runInFolder, temporaryFolder } from '../../support/playbook.js'
import { needsTools } from '../../support/tools.js'

const server = createServer((request, response) => request.pipe(response))
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
afterAll(() => void server.close())
afterEach(() => {
  restrictDisk(undefined)
  vi.unstubAllEnvs()
})

/** `data/` and `roles/late/` are referenced only by computed names, so they are not sent without --send. */
const project = {
  'data/text': 'one\n',
  'data/text.j2': '{{ 1 + 1 }}\n',
  'data/include.j2': "{% include 'data/text' %}",
  'data/settings.ini': '[a]\nb=1\n',
  'data/vars/more.yml': 'more: 1\n',
  'data/tasks.yml': '- debug: { msg: included }\n',
  'data/run.sh': 'echo ran\n',
  'data/parts/1': 'part\n',
  'roles/late/tasks/main.yml': '- debug: { msg: late }\n',
  'roles/code/functions/count.ts':
    "import { readdirSync } from 'node:fs'\nexport const count = (dir: string) => readdirSync(dir).length\n",
  'files/sent': 'sent\n',
  'vars/unused.yml': 'a: 1\n',
  'inventories/program': `#!/bin/sh\necho '{"web": ["h1"], "_meta": {"hostvars": {"h1": {"ansible_host": "127.0.0.1"}}}}'\n`,
}

const show = (expression: string) => `debug: { msg: "{{ ${expression} }}" }`
const lookups = ['file', 'unvault', 'first_found', 'fileglob', 'password'].map((name) =>
  show(`lookup('${name}', d ~ '/text')`),
)

const unsent = [
  'copy: { src: "{{ d }}/text", dest: "{{ out }}/a" }',
  'copy: { src: "{{ d }}", dest: "{{ out }}/" }',
  'copy: { src: "{{ playbook_dir }}/", dest: "{{ out }}/" }',
  'template: { src: "{{ d }}/text.j2", dest: "{{ out }}/a" }',
  'template: { src: "{{ d }}/include.j2", dest: "{{ out }}/a" }',
  'synchronize: { src: "{{ playbook_dir }}/", dest: "{{ out }}/", delete: true }',
  'assemble: { src: "{{ d }}/parts", dest: "{{ out }}/a", remote_src: false }',
  'unarchive: { src: "{{ d }}/archive.tar", dest: "{{ out }}" }',
  'script: "{{ d }}/run.sh"',
  'inspect: { src: "{{ d }}/run.sh" }',
  'uri: { url: "{{ url }}", method: POST, src: "{{ d }}/text" }',
  'include_vars: "{{ d }}/vars/more.yml"',
  'include_vars: { dir: "{{ d }}/vars" }',
  `include_tasks: "{{ d }}/{{ 'tasks' }}.yml"`,
  `include_role: { name: "{{ 'late' }}" }`,
  `debug: { msg: "{{ item }}" }, with_fileglob: ["{{ d }}/*"]`,
  ...lookups,
  show("lookup('fileglob', playbook_dir ~ '/*')"),
  show("lookup('first_found', [d ~ '/text', 'sent'], errors='ignore')"),
  show("lookup('file', d ~ '/text') | default('none')"),
  show("lookup('template', d ~ '/text.j2')"),
  show("lookup('ini', 'b section=a file=data/settings.ini')"),
  show("lookup('pipe', 'ls')"),
  show("lookup('lines', 'ls data')"),
  show("(d ~ '/*') | fileglob"),
  ...['exists', 'file', 'directory', 'link', 'link_exists', 'mount'].map((test) =>
    show(`(d ~ '/link') is ${test}`),
  ),
  show("(d ~ '/text') is same_file(d ~ '/text')"),
  `debug: { msg: "<%= readFile(d + '/text') %>" }`,
  'debug: { msg: "<%= count(playbook_dir) %>" }',
]

const sentOrAbsent = [
  'copy: { src: sent, dest: "{{ out }}/a" }',
  'synchronize: { src: files/, dest: "{{ out }}/", delete: true }',
  show("lookup('first_found', ['absent', 'sent'])"),
  show("lookup('fileglob', 'files/*')"),
  show("(playbook_dir ~ '/absent/file') is exists"),
]

function createProject(tasks: readonly string[]) {
  const [dir, out] = [temporaryFolder(project), temporaryFolder()]
  const file = (name: string) => join(dir, name)
  const isScript = (task: string) => task.includes('<%')
  const plays = (selected: (task: string) => boolean) =>
    `- hosts: web\n  gather_facts: false\n  tasks:\n${tasks
      .flatMap((task, at) =>
        selected(task)
          ? `    - { rescue: [debug: ], block: [{ name: task ${at}, ${task.replaceAll('{{ out }}', `{{ out }}/${at}`)} }] }\n`
          : [],
      )
      .join('')}    - debug: { msg: end }\n`
  writeFileSync(
    file('jinja.yml'),
    plays((task) => !isScript(task)),
  )
  writeFileSync(file('script.yml'), plays(isScript))
  writeFileSync(file('site.yml'), '- import_playbook: jinja.yml\n- import_playbook: script.yml\n')
  chmodSync(file('inventories/program'), 0o755)
  utimesSync(file('files/sent'), 1e9, 1e9)
  symlinkSync('text', file('data/link'))
  symlinkSync('nothing', file('data/dangling'))
  execFileSync('tar', ['-cf', 'archive.tar', 'text'], { cwd: file('data') })
  const args = [
    '-i',
    file('inventories'),
    'site.yml',
    '-e',
    `d=${file('data')} out=${out} url=http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  ]
  return { dir, out, args }
}

/** Runs the tasks locally, then with only the files in the Secret. Returns the per-task results of both runs. */
async function compare(tasks: readonly string[], sent: readonly string[] = []) {
  const { dir, out, args } = createProject(tasks)
  async function outcomes(context = {}) {
    rmSync(out, { recursive: true })
    for (const at of tasks.keys()) mkdirSync(join(out, String(at)), { recursive: true })
    const { events, stderr } = await runInFolder(dir, [...args, '-c', 'local'], { context })
    return tasks.map((task, at) => {
      const items = events.flatMap((event) =>
        event.type === 'host_finished' && event.task.name === `task ${at}` ? event.result.items : [],
      )
      const files = execFileSync('find', [
        join(out, String(at)),
        '-mindepth',
        '1',
        '-printf',
        `%P %y %m %l ${task.startsWith('sync') ? '%Ts' : ''}\n`,
      ])
      const results = items.map(({ status, message, result }) => [status, message, result.msg, result.stdout])
      return {
        task,
        stderr,
        results,
        files: String(files)
          .split('\n')
          .filter((line) => !/ [dl] /.test(line) || !task.startsWith('sync'))
          .sort(),
      }
    })
  }
  const local = await outcomes()
  vi.stubEnv('HOME', temporaryFolder())
  const inPods = [
    '--on=kubernetes',
    '--shards=1',
    '--image=i',
    '--print-manifests',
    '--ask-pass',
    ...sent.map((path) => `--send=${path}`),
  ]
  const { stdout, stderr } = await runInFolder(dir, [...args, ...inPods], { answers: ['password'] })
  expect(stdout, stderr).toContain('kind: Secret')
  const { request, files } = openBundle(
    Buffer.from(parseAllDocuments(stdout)[0]!.toJS().data.bundle, 'base64'),
  )
  rmSync(dir, { recursive: true })
  writeFiles(files.filter(({ path }) => path.startsWith(dir)))
  const disk = openPodDisk(request as PodRequest, files, temporaryFolder())
  return { local, pod: await outcomes({ files: disk.files, pod: { checkPlan: disk.loaded } }) }
}

it('a task that uses an unsent file fails and suggests --send', async () => {
  needsTools('curl')
  const { local, pod } = await compare(unsent)
  expect(local.filter(({ results }) => results[0]?.[0] === 'failed')).toEqual([])
  for (const { task, results, files } of pod) {
    expect.soft(results[0]?.slice(0, 2), task).toEqual(['failed', expect.stringContaining('add --send /')])
    expect.soft(files, task).toEqual([''])
  }
})

it('with --send, tasks have the same results as in a local run', async () => {
  const { local, pod } = await compare(unsent, ['.'])
  expect(pod).toEqual(local)
})

it('does not require --send for files that are sent automatically or do not exist', async () => {
  const { local, pod } = await compare(sentOrAbsent)
  expect(pod).toEqual(local)
})
