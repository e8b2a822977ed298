import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'
import { startProgram } from '../../support/program.js'
import { type Faults, serverPassword, type TestServer, testServer } from '../../support/ssh-server.js'

/** Generates a secret. The twenty secrets below take different paths through a run, and none may leak in any encoding. */
const randomSecret = (name: string) => `${name}-${randomBytes(9).toString('hex')}`
const key = `-----BEGIN PRIVATE KEY-----
${randomBytes(48).toString('base64')}
${randomBytes(48).toString('base64')}
${randomBytes(31).toString('base64')}
-----END PRIVATE KEY-----`
const secrets = {
  option: randomSecret("it's & a"),
  pin: String(100_000_000 + (randomBytes(4).readUInt32BE() % 800_000_000)),
  key,
  inDict: randomSecret('dict'),
  inList: randomSecret('list'),
  login: serverPassword,
  become: randomSecret('become'),
  named: randomSecret('named'),
  argument: randomSecret('argument'),
  failing: randomSecret('failing'),
  stdin: randomSecret('stdin'),
  environment: randomSecret('env'),
  item: randomSecret('item'),
  content: randomSecret('content'),
  token: randomSecret('token'),
  line: randomSecret('line'),
  fact: randomSecret('fact'),
  urlToken: randomSecret('url'),
  urlPassword: randomSecret('basic'),
  retried: randomSecret('retried'),
}

let server: Server
let port: number
beforeAll(async () => {
  server = createServer((_request, response) => setTimeout(() => response.end('fetched'), 300))
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  port = (server.address() as AddressInfo).port
})
afterAll(() => server.close())

const files = (): Record<string, string> => ({
  'inventory.yaml': JSON.stringify({
    web: {
      hosts: { 'web-1': {} },
      vars: {
        ansible_connection: 'local',
        ansible_password: secrets.login,
        ansible_become_password: secrets.become,
        app_option: secrets.option,
        app_pin: Number(secrets.pin),
        app_key: secrets.key,
        app_dict: { user: 'app', password: secrets.inDict },
        app_list: [secrets.inList],
        hidden: secrets,
        port,
      },
    },
  }),
  'roles/app/meta/argument_specs.yaml': `argument_specs:
  main:
    options:
      app_option: { type: str, no_log: true }
      app_pin: { type: int, no_log: true }
      app_key: { type: str, no_log: true }
      app_dict: { type: dict, no_log: true }
      app_list: { type: list, elements: str, no_log: true }
`,
  'roles/app/templates/key.yaml.ejs': `option: <%= toJson(app_option) %>
key: |
<%= app_key.split('\\n').map(line => '    ' + line).join('\\n') %>
auth: <%= b64encode('app:' + app_dict.password) %>
`,
  'roles/app/tasks/main.yaml': `
- debug:
    msg:
      - <%= app_option %>
      - <%= app_pin %>
      - the pin is <%= app_pin %>
      - <%= app_key.split('\\n') %>
      - <%= b64encode('app:' + app_option) %>
      - <%= b64encode(app_key) %>
      - <%= encodeURIComponent(app_option) %>
      - <%= app_dict %>
      - <%= app_list %>
      - <%= vars.ansible_password %> <%= vars.ansible_become_password %>
- template: { src: key.yaml.ejs, dest: "<%= playbook_dir %>/target/key.yaml" }
- command: { argv: [cat, "<%= playbook_dir %>/target/key.yaml"] }
- shell: printf %s "$OPTION" | od -An -tx1 | tr -d ' \\n'
  environment: { OPTION: "<%= app_option %>" }
- command: { argv: [sh, -c, "echo $0 >&2; exit 3", "<%= app_option %>"] }
  ignore_errors: true
- fail: { msg: "wrong: <%= app_dict.password %>" }
  ignore_errors: true
`,
  'play.yaml': `
- hosts: web
  gather_facts: false
  roles: [app]
  tasks:
    - name: set <%= hidden.named %>
      command: { argv: ["true", "<%= hidden.argument %>"] }
      no_log: true
    - command: { argv: [sh, -c, "echo $0; exit 3", "<%= hidden.failing %>"] }
      no_log: true
      ignore_errors: true
    - command: { cmd: cat, stdin: "<%= hidden.stdin %>" }
      no_log: true
      register: read
    - shell: echo "$VALUE"
      environment: { VALUE: "<%= hidden.environment %>" }
      no_log: true
      register: printed
    - debug: { msg: "<%= read.stdout %> <%= printed.stdout_lines[0] %>" }
    - copy: { content: "<%= item %>", dest: "<%= playbook_dir %>/target/item" }
      loop: ["<%= hidden.item %>"]
      no_log: true
    - copy: { content: "<%= hidden.content %>", dest: "<%= playbook_dir %>/none/such/x" }
      no_log: true
      ignore_errors: true
    - command: { cmd: cat, stdin: "<%= toJson({ access_token: hidden.token, expires: 3600 }) %>" }
      no_log: true
      register: login
    - debug: { msg: "<%= fromJson(login.stdout).access_token %>" }
    - command: { cmd: cat, stdin: "user: app\\n<%= hidden.line %>\\nend" }
      no_log: true
      register: lines
    - debug: { msg: "<%= lines.stdout_lines[1] %>" }
    - set_fact: { fact: "<%= hidden.fact %>" }
      no_log: true
    - debug: { msg: "<%= fact %>" }
    - get_url:
        url: http://127.0.0.1:<%= port %>/x?token=<%= hidden.urlToken %>
        url_username: app
        url_password: <%= hidden.urlPassword %>
        dest: <%= playbook_dir %>/target/fetched
      no_log: true
    - uri: { url: "http://127.0.0.1:<%= port %>/x?token=<%= hidden.retried %>", status_code: 204 }
      no_log: true
      register: answer
      until: answer.status === 204
      retries: 1
      delay: 0
      ignore_errors: true
    - debug: { msg: the last task }
    - command: sleep 1
    - debug: { msg: "<%= app_option %>" }
`,
  'target/.keep': '',
})

/** Returns the encodings from which a secret could be recovered. */
function formsOf(secret: string): string[] {
  const pieces = [
    secret,
    ...secret.split('\n').filter((line) => line.length >= 8 && !line.startsWith('-----')),
  ]
  return pieces.flatMap((piece) => [
    piece,
    piece.split('').join('\\u0000'),
    encodeURIComponent(piece),
    JSON.stringify(piece).slice(1, -1),
    Buffer.from(piece).toString('hex'),
    // Base64 at all three alignments, without the characters that depend on neighbouring bytes.
    ...['', 'x', 'xx'].map((before) =>
      Buffer.from(before + piece)
        .toString('base64')
        .slice(before === '' ? 0 : 4, -4),
    ),
  ])
}

function expectNoSecrets(text: string): void {
  const found = Object.entries(secrets).flatMap(([name, secret]) =>
    formsOf(secret)
      .filter((form) => text.includes(form))
      .map(
        (form) => `${name}: …${text.slice(Math.max(0, text.indexOf(form) - 200), text.indexOf(form) + 80)}…`,
      ),
  )
  expect(found).toEqual([])
}

interface Observed {
  readonly output: string
  readonly processes: string
  readonly written: string
  readonly code: number | null
}

/** Runs tsplay as a process. Collects its output, the files it writes, and the command lines visible in /proc. */
async function run(
  args: readonly string[],
  options: { files?: Readonly<Record<string, string>>; interruptAt?: string; times?: number } = {},
): Promise<Observed> {
  const dir = temporaryFolder({ ...files(), ...options.files, 'home/.keep': '', 'tmp/.keep': '' })
  const [home, tmp, journal] = ['home', 'tmp', 'journal'].map((name) => join(dir, name))
  const { child, closed, text } = await startProgram(['-i', 'inventory.yaml', ...args, 'play.yaml'], {
    cwd: dir,
    env: {
      PATH: process.env.PATH,
      HOME: home,
      TMPDIR: tmp,
      TSPLAY_JOURNAL: journal,
      TSPLAY_KEEP_CONNECTIONS: '0',
    },
  })
  const processes = new Set<string>()
  let signals = 0
  const watch = setInterval(() => {
    addArguments(processes, child.pid ?? 0)
    const { interruptAt, times = 1 } = options
    if (interruptAt === undefined || signals === times || !text().includes(interruptAt)) return
    signals++
    child.kill('SIGINT')
  }, 40)
  const code = await closed
  clearInterval(watch)
  const written = readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((name) => !/^(target|play\.yaml|inventory|roles|secrets)/.test(name))
    .filter((name) => statSync(join(dir, name)).isFile())
    .map((name) => `${name}\n${readFileSync(join(dir, name), 'latin1')}`)
    .join('\n')
  return { output: text(), processes: [...processes].join('\n'), written, code }
}

/** Asserts that no secret appears in the output, the written files or the process list. */
function expectNoLeaks({ output, processes, written }: Observed): void {
  expectNoSecrets(output)
  expectNoSecrets(written)
  // Arguments that a playbook passes to a command are visible in the process list, as with Ansible.
  const runnerProcesses = processes.split('\n').filter((words) => !/^(sh\0-c|true|cat)\0/.test(words))
  expect(runnerProcesses.join('\n')).toContain('play.yaml')
  expectNoSecrets(runnerProcesses.join('\n'))
}

/** Collects the command lines of the process `first` and of all processes with a higher PID. */
function addArguments(found: Set<string>, first: number): void {
  for (const pid of readdirSync('/proc').filter((name) => Number(name) >= first)) {
    try {
      found.add(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))
    } catch {
      // The process has exited.
    }
  }
}

/** Returns the same inventory for an SSH host whose password is one of the secrets. */
function inventoryOverSsh({ address, port, user, knownHostsFiles }: TestServer['target']): string {
  const { web } = JSON.parse(files()['inventory.yaml']!)
  const host = { ansible_host: address, ansible_port: port, ansible_user: user }
  const ansible_ssh_common_args = `-F none -o IdentityAgent=none -o UserKnownHostsFile=${knownHostsFiles[0]}`
  const vars = { ...web.vars, ...host, ansible_connection: 'ssh', ansible_ssh_common_args }
  return JSON.stringify({ web: { ...web, vars } })
}

async function sshServer(faults: Faults): Promise<TestServer> {
  const started = await testServer(faults)
  onTestFinished(() => started.close())
  return started
}

describe('a run with twenty secrets', () => {
  it.each([
    ['with -vvv --diff', ['-vvv', '--diff']],
    ['with JSON Lines output', ['-vvv', '--diff', '--output', 'jsonl']],
    ['with terminal output', ['-vvv', '--diff', '--output', 'tty']],
  ])('leaks none: %s', async (_name, args) => {
    const seen = await run(args)
    expect(seen.output).toContain('the last task')
    expect(seen.code).toBe(0)
    expect(seen.written).toContain('run_finished')
    expectNoLeaks(seen)
  })

  it('leaks none over SSH with password authentication', async () => {
    const { target, attempts } = await sshServer({ methods: ['password'] })
    const seen = await run(['-vvv', '--diff'], { files: { 'inventory.yaml': inventoryOverSsh(target) } })
    expect(seen.output).toContain('the last task')
    expect(seen.code).toBe(0)
    expect(attempts).toContain(`password ${secrets.login}`)
    expectNoLeaks(seen)
  })

  it('leaks none when a host rejects the password', async () => {
    const { target } = await sshServer({ methods: ['password'], refuseAll: true })
    const seen = await run(['-vvv'], { files: { 'inventory.yaml': inventoryOverSsh(target) } })
    expect(seen.code).toBe(4)
    expectNoLeaks(seen)
  })

  it.each([1, 2])('leaks none when it is interrupted (%i×)', async (times) => {
    const seen = await run(['-vvv', '--diff'], { interruptAt: 'the last task', times })
    expect(seen.code).toBe(130)
    expectNoLeaks(seen)
  })

  it('leaks none in check mode', async () => {
    const { 'play.yaml': playbook, ...others } = files()
    const { stdout, exitCode } = await play(playbook!, { files: others, args: ['--check', '--diff'] })
    expect(stdout).toContain('the last task')
    expect(exitCode).toBe(0)
    expectNoSecrets(stdout)
  })

  it.each([
    [
      'an inventory with an invalid expression',
      { 'inventory.yaml': inventoryWith("motd: '{{ nothing | }}'") },
    ],
    ['an inventory that is not valid YAML', { 'inventory.yaml': inventoryWith('motd: "x') }],
    [
      'a malformed INI inventory',
      { 'inventory.yaml': `[web]\none ansible_password=${secrets.login} x ${secrets.named}\n` },
    ],
    [
      'a vars file with a duplicate key',
      {
        'secrets.yaml': `a: ${secrets.option}\nb: ${secrets.pin}0\na: ${secrets.login}\nc: 0123456\n`,
        'play.yaml': '- { hosts: web, vars_files: [secrets.yaml], tasks: [{ debug: { msg: "<%= x" } }] }',
      },
    ],
  ])('leaks none in error messages: %s', async (_name, more) => {
    const { stderr, exitCode } = await play('- { hosts: web, tasks: [] }', { files: more })
    expect(exitCode).toBe(1)
    expect(stderr).toMatch(/error: /)
    expectNoSecrets(stderr)
  })
})

function inventoryWith(line: string): string {
  const { option, login, named } = secrets
  return `web:
  hosts: { one: }
  vars:
    ansible_password: ${login}
    ${line}
    registry_password: ${named}
    other: ${JSON.stringify(option)}
`
}
