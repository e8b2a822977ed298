import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'
import { ansibleBin, hasAnsible, pythonProject, useAnsible } from '../../support/python.js'
import { vaultText } from '../../support/vault.js'

const playOf = (tasks: string, keywords = ''): string =>
  `- hosts: all\n  gather_facts: false\n  vars: { own_variable: own, ansible_python_interpreter: "{{ ansible_playbook_python }}" }\n${keywords}  tasks:${tasks}`

const lines = (dir: string, name: string): string[] =>
  readFileSync(join(dir, name), 'utf8').trim().split('\n')

describe('without Ansible', () => {
  it('suggests installing ansible-core for an unknown module or filter', async () => {
    const module = await play(playOf('\n    - community.docker.docker_volume: { name: a }'))
    expect(module.exitCode).toBe(1)
    expect(module.stderr).toMatch(
      /is neither a keyword nor a module[\s\S]*hint: if Ansible has it, install ansible-core/,
    )
    const filter = await play(playOf('\n    - debug: { msg: "{{ 1 | community.general.to_seconds }}" }'))
    expect(filter.stdout + filter.stderr).toContain('install ansible-core')
  })
})

describe('with an Ansible that cannot start', () => {
  /** Installs an Ansible whose Python creates a marker file and fails. Returns the path of the marker. */
  function installBrokenAnsible(): string {
    const bin = temporaryFolder({
      python3: '#!/bin/sh\n: >"$0.started"\necho no module named ansible >&2\nexit 1\n',
    })
    writeFileSync(join(bin, 'ansible-playbook'), `#!${bin}/python3\n`)
    for (const name of ['python3', 'ansible-playbook']) chmodSync(join(bin, name), 0o755)
    useAnsible(bin)
    return join(bin, 'python3.started')
  }

  it('does not start Python for native tasks or the shipped playbooks', async () => {
    const started = installBrokenAnsible()
    const dir = pythonProject(['library', 'filter_plugins'])
    const tasks = `
    - ansible.builtin.file: { path: "${dir}/{{ item | upper }}", state: touch }
      with_items: "{{ lookup('list', ['a']) }}"
      when: nothing is not defined
    - debug: { msg: "{{ 1 | surround('<') if false else nothing | default(2) }}" }`
    expect((await play(playOf(tasks), { dir })).exitCode).toBe(0)
    const shipped = join(import.meta.dirname, '../../../playbooks/cluster.yaml')
    const listed = await play(`- import_playbook: ${shipped}`, {
      args: ['--syntax-check'],
      files: { 'inventory.yaml': 'server: { hosts: { h1: } }\nagent:\n' },
    })
    expect(listed.exitCode, listed.stderr).toBe(0)
    expect(existsSync(started)).toBe(false)
  })

  it('reports the stderr of Python before the run', async () => {
    const started = installBrokenAnsible()
    const { exitCode, stderr } = await play(playOf('\n    - note: { path: /a }'))
    expect(exitCode).toBe(1)
    expect(stderr).toMatch(
      /'note' cannot run: Ansible cannot load it: .*python3 has ended: no module named ansible/,
    )
    expect(existsSync(started)).toBe(true)
  })
})

describe.skipIf(!hasAnsible)('with Ansible', () => {
  it('calls a module and a filter once per item, in task order', async () => {
    useAnsible()
    const dir = pythonProject(['roles/greeter/library', 'filter_plugins'])
    const tasks = `
    - shell: echo before >>${dir}/log
    - stat: { path: "{{ item | count_call('${dir}/log') }}" }
      loop: [/a, /b]
    - greet: { name: "{{ item }}", log: ${dir}/log }
      loop: [c, d]`
    const ran = await play(playOf(tasks, '  serial: 1\n  roles: [greeter]\n'), { dir, hosts: 2 })
    expect(ran.exitCode, ran.stderr).toBe(0)
    const logLinesPerHost = ['before', '/a', '/b', 'c', 'd']
    expect(lines(dir, 'log')).toEqual([...logLinesPerHost, ...logLinesPerHost])
  })

  it('supports check mode, and reports unknown for a module without it', async () => {
    useAnsible()
    const tasks = `
    - note: { path: "{{ playbook_dir }}/note", text: new }
      run_once: true
    - debug: { msg: "{{ note_length }} {{ own_variable }}" }
    - greet: { name: a, log: "{{ playbook_dir }}/log" }
      run_once: true`
    const dir = pythonProject(['library', 'module_utils', 'roles/greeter/library'])
    const ran = await play(playOf(tasks, '  roles: [greeter]\n').replace('  tasks:', '  pre_tasks:'), {
      dir,
      hosts: 2,
      args: ['--check', '--diff'],
    })
    expect(ran.trace).toEqual(expect.arrayContaining(['note h1: changed', 'greet h1: unknown']))
    // The facts are set on all hosts, and do not override a play variable.
    expect(ran.messages).toEqual(['h1: 4 own', 'h2: 4 own'])
    expect(ran.stdout).toContain('"differences":[{"subject":"note","before":"","after":"new\\n"}]')
    expect(['note', 'log'].filter((name) => existsSync(join(dir, name)))).toEqual([])
  })

  it('redacts secrets, and reports failures of modules and plugins', async () => {
    useAnsible()
    const tasks = `
    - note: { path: /a, token: "{{ item }}", then: crash }
      loop: [declared-by-module]
    - note: { path: "{{ playbook_dir }}/note", text: hidden-by-task, then: warn }
      no_log: true
    - debug: { msg: "{{ lookup('community.general.dependent', {'a': [vaulted]}) }} {{ composed }}" }
    - debug: { msg: "{{ 1 | explode }}" }
    - note: { path: /a }
      vars: { ansible_python_interpreter: /no/python }`
    const vaulted = `!vault |\n${vaultText('kept-in-vault').replace(/^/gm, '        ')}`
    const dir = pythonProject(['library', 'module_utils', 'filter_plugins'], {
      password: 'pw',
      'more.yml': 'plugin: constructed\nstrict: true\ncompose: { composed: vaulted | length }\n',
    })
    const ran = await play(playOf(tasks, '  ignore_errors: true\n'), {
      dir,
      files: {
        'inventory.yaml': `all:\n  hosts:\n    h1:\n      ansible_connection: local\n      vaulted: ${vaulted}`,
      },
      args: ['-i', join(dir, 'more.yml'), '--diff', '-vvv', '--vault-password-file', join(dir, 'password')],
    })
    expect(ran.exitCode, ran.stderr).toBe(0)
    expect(ran.stdout + ran.stderr).not.toMatch(
      /declared-by-module|hidden-by-task|kept-in-vault|note is short/,
    )
    expect(ran.messages).toEqual(["h1: {'a': '***'} 13"])
    expect(ran.stdout).toContain('note ended without a result: RuntimeError: cannot use ***')
    expect(ran.stdout).toMatch(/play\.yaml:\d+:\d+: the filter explode failed: .*no such luck/)
    expect(ran.stdout).toContain('note is a Python module, and h1 has no /no/python')
  })

  it('refuses a form of `uri` that names a file of the controller', async () => {
    useAnsible()
    const tasks = `
    - uri:
        url: "file://{{ playbook_dir }}/upload"
        body_format: form-multipart
        body: { report: { filename: report.txt } }`
    const { stdout } = await play(playOf(tasks))
    expect(stdout).toContain("the action plugin of ansible.builtin.uri handles 'filename'")
  })

  it('rejects tasks before the run if neither a native nor a Python module supports them', async () => {
    // A wrapper script, like a pyenv shim.
    const bin = temporaryFolder({
      'ansible-playbook': `#!/bin/sh\nexec ${ansibleBin}/ansible-playbook "$@"\n`,
    })
    chmodSync(join(bin, 'ansible-playbook'), 0o755)
    useAnsible(bin)
    const tasks = `
    - community.general.shutdown:
    - fetch: { src: a, dest: b, attributes: i }
    - copy: { src: a, dest: /b, attributes: i }
    - lineinfile: { path: /a, lyne: b }
    - docker_volume: { name: a }
    - coppy: { src: a }
    - plain: { a: b }`
    const { exitCode, stderr, trace } = await play(playOf(tasks), {
      files: { 'library/plain.py': 'print("{}")\n' },
    })
    expect([exitCode, trace]).toEqual([1, []])
    for (const text of [
      "'community.general.shutdown' cannot run: community.general.shutdown is an action plugin",
      "'fetch' has no argument 'attributes' [",
      "'copy' does not take 'attributes' (ansible.builtin.copy is an action plugin",
      "did you mean 'line'?",
      'ansible-galaxy collection install --upgrade community.docker',
      "did you mean 'copy'?",
      'library/plain.py does not use AnsibleModule',
    ])
      expect(stderr).toContain(text)
  })
})
