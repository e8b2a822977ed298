import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { Data } from '../dice.js'
import { tsplayEvents } from '../programs.js'
import type { ModuleCase } from './case.js'
import type { Twin } from './host.js'

/** The result of a task. `status` is `ok`, `changed`, `failed` or `skipped`. */
export interface TaskResult {
  readonly status: string
  readonly fields: Data
}

/** Runs the cases as one play, and returns their results by seed. */
export type Program = (
  cases: readonly ModuleCase[],
  login: Pick<ModuleCase, 'user' | 'umask'>,
  isCheck: boolean,
) => Promise<Map<number, TaskResult>>

/** The directory of the playbook, on Ansible's host. */
const project = '/opt/twin'

const files = {
  'files/one.txt': 'one\n',
  'files/run.sh': '#!/bin/sh\n',
  'files/tree/a': 'a\n',
  'files/tree/sub/b': 'b\n',
  'templates/one.j2': "{{ 'one' }}\n",
  'templates/bare.j2': 'one ü',
  'templates/loop.j2': '{% for n in [1, 2] %}\n  {% if n %}\none {{ n }}\n  {% endif %}\n{% endfor %}\n\n',
}

function writeProject(dir: string): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    writeFileSync(join(dir, name), text, { mode: /\.sh$|bare/.test(name) ? 0o750 : 0o644 })
  }
  mkdirSync(join(dir, 'files/tree/empty'))
  symlinkSync('one.txt', join(dir, 'files/link.txt'))
  symlinkSync('a', join(dir, 'files/tree/l'))
}

function writePlay(dir: string, cases: readonly ModuleCase[], isCheck: boolean): void {
  const tasks = cases.map(({ seed, subject, args }) => ({
    name: `${seed}`,
    [subject.module]: args,
    ignore_errors: true,
  }))
  const play = { hosts: 'all', gather_facts: false, check_mode: isCheck, tasks }
  writeFileSync(join(dir, 'play.yaml'), `# tsplay: jinja\n${JSON.stringify([play], null, 1)}`)
}

/** Runs tsplay in this process. The user's login shell sets the umask. */
export function tsplayOn({ lab, name, root }: Twin): Program {
  const dir = join(root, project)
  writeProject(dir)
  return async (cases, { user, umask }, isCheck) => {
    writePlay(dir, cases, isCheck)
    writeFileSync(join(root, user === 'root' ? 'root' : `home/${user}`, '.bashrc'), `umask ${umask}\n`)
    const results = new Map<number, TaskResult>()
    const login = ['-e', `ansible_user=${user}`, '-e', '{"ansible_become": false}']
    const { exitCode, messages } = await tsplayEvents(
      dir,
      ['-i', lab.inventoryPath, '-l', name, ...login, 'play.yaml'],
      (event) => {
        if (event.type !== 'host_finished') return
        const [{ status, result, message }] = event.result.items as [(typeof event.result.items)[0]]
        results.set(Number(event.task.name), { status, fields: { msg: message, ...result } })
      },
    )
    if (exitCode !== 0) throw new Error(`tsplay ended with ${exitCode}\n${messages}`)
    return results
  }
}

/** Runs the controller's ansible-core on the host itself, through judge.py. */
export function ansibleOn(twin: Twin, hasWorkers: boolean): Program {
  const dir = join(twin.root, project)
  writeProject(dir)
  const lib = resolve(import.meta.dirname, '../../../.lab-ansible/lib')
  const packages = join(lib, readdirSync(lib)[0]!, 'site-packages')
  const collections = [
    'ansible/posix',
    'community/general/meta',
    'community/general/plugins/modules/ini_file.py',
  ]
  const wanted = [
    ...readdirSync(packages).filter((name) =>
      /^(ansible|ansible_core-.*|jinja2.*|markupsafe|yaml|packaging|resolvelib)$/.test(name),
    ),
    ...collections.map((name) => `ansible_collections/${name}`),
  ]
  for (const name of wanted) cpSync(join(packages, name), join(dir, 'python', name), { recursive: true })
  for (const name of ['judge.py', 'modules/fork_modules.py'])
    cpSync(join(import.meta.dirname, '..', name), join(dir, name))
  return async (cases, { user, umask }, isCheck) => {
    writePlay(dir, cases, isCheck)
    const request = {
      cwd: project,
      args: ['-i', 'twin,', '-c', 'local', 'play.yaml'],
      log: `/tmp/ansible-${user}.log`,
      umask,
    }
    const output =
      await twin.run(`cd ${project}; chgrp -R debian files templates; echo '${JSON.stringify(request)}' |
PYTHONPATH=${project}/python LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ANSIBLE_PYTHON_INTERPRETER=/usr/bin/python3 \\
runuser -u ${user} -- python3 ${project}/judge.py --modules ${hasWorkers ? '--workers' : ''} | cat`)
    const outcome: { exitCode: number; results: { task: string; status: string; data: Data }[] } =
      JSON.parse(output)
    if (outcome.exitCode !== 0)
      throw new Error(`Ansible ended with ${outcome.exitCode}: see ${twin.root}${request.log}`)
    return new Map(outcome.results.map(({ task, status, data }) => [Number(task), { status, fields: data }]))
  }
}
