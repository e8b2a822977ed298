import { spawn, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { quote } from '../../../runner/transport/quote.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { type CommandResult, run } from '../run.js'
import { configFolder } from './files.js'
import { startSshd, type TestSshd } from './own-sshd.js'

const lab = openLab(ourLabDir())
const host = lab.hosts.find(({ kind }) => kind === 'server')!
const folder = configFolder(lab)
const password = "p'w $x-41"
const user = 'tsp-options'
const key = `${lab.dir}/id_ed25519`

/** Two names for the same host, to check that each prompt appears only once for all hosts. */
const inventory = folder.write('hosts.yaml', `all: { hosts: { one: {}, two: {} } }\n`)
const playbook = folder.write(
  'play.yaml',
  `- hosts: all
  gather_facts: false
  tasks:
    - { name: who, command: id -un, changed_when: false, register: who }
    - { name: root, command: id -un, become: <%= vars.becoming ?? false %>, changed_when: false, register: root }
    - debug: { msg: "I am <%= who.stdout %> and <%= root.stdout %>" }
`,
)

let sshd: TestSshd
beforeAll(async () => {
  sshd = await startSshd(lab, host.name, ['PasswordAuthentication yes'])
  await sshd.root(
    `useradd -m -s /bin/bash ${user} && printf '%s:%s\\n' ${user} ${quote(password)} | chpasswd
     printf '%s\\n' '${user} ALL=(ALL) ALL' >/etc/sudoers.d/${user}
     install -d -m 700 -o ${user} /home/${user}/.ssh
     install -m 600 -o ${user} /home/debian/.ssh/authorized_keys /home/${user}/.ssh/authorized_keys`,
  )
})
afterAll(async () => {
  await sshd.root(`rm -f /etc/sudoers.d/${user}; userdel -r ${user} 2>/dev/null; true`)
  await sshd.stop()
  folder.remove()
})

/** Returns the options that reach the test sshd without any connection variables in the inventory. */
const sshOptions = (knownHosts = folder.knownHosts): string[] => [
  '--ssh-common-args',
  `-F none -o UserKnownHostsFile=${knownHosts} -o HostKeyAlias=${host.address} -o HostName=${host.address}`,
  `--ssh-extra-args=-p ${sshd.port}`,
]

const commandLine = (args: readonly string[], hosts = inventory): string[] => [
  program,
  '-i',
  hosts,
  playbook,
  '-c',
  'ssh',
  ...sshOptions(),
  ...args,
]

const tsplay = (...args: string[]): Promise<CommandResult> =>
  run(process.execPath, commandLine(args), { timeoutMs: 100_000 })

/** Runs tsplay in a pseudo-terminal and answers its prompts. `seen` is true if any process exposed the password. */
function onTerminal(args: readonly string[], answers: Readonly<Record<string, string>>) {
  const command = [process.execPath, ...commandLine(args)].map((word) => quote(word).toString()).join(' ')
  const child = spawn('script', ['-qfec', `stty cols 200 rows 50; ${command}`, '/dev/null'], {
    env: { ...process.env, SSH_AUTH_SOCK: '', NO_COLOR: '1', TERM: 'xterm', CI: '' },
  })
  let text = ''
  let seen = false
  const asked: string[] = []
  return new Promise<{ code: number | null; text: string; asked: string[]; seen: boolean }>((resolve) => {
    child.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString('utf8')
      const prompt = Object.keys(answers).find(
        (each) => text.split(each).length - 1 > asked.filter((one) => one === each).length,
      )
      seen ||= isInProcessList()
      if (prompt === undefined) return
      asked.push(prompt)
      child.stdin.write(`${answers[prompt]}\n`)
    })
    child.on('close', (code) => resolve({ code, text, asked, seen }))
  })
}

function isInProcessList(): boolean {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .some((pid) =>
      ['cmdline', 'environ'].some((file) => {
        try {
          return readFileSync(`/proc/${pid}/${file}`, 'utf8').includes(password)
        } catch {
          return false
        }
      }),
    )
}

describe('connection options', () => {
  it('-u, --key-file, -T and the ssh arguments connect to a host without inventory variables', async () => {
    const ran = await tsplay('-u', 'debian', '--key-file', key, '-T', '9', '--output', 'jsonl')
    expect(ran.stdout).toContain('I am debian and debian')
    expect(ran.code).toBe(0)
  })

  it.each([
    ['debian', 'sudo', 'daemon'],
    ['root', 'su', 'debian'],
  ])('-b, --become-method and --become-user: %s uses %s to become %s', async (login, method, becomeUser) => {
    const ran = await tsplay(
      ...[
        '-u',
        login,
        '--private-key',
        key,
        '-b',
        '--become-method',
        method,
        '--become-user',
        becomeUser,
        '-vv',
      ],
    )
    expect(ran.stdout).toContain(`I am ${becomeUser} and ${login}`)
    expect(ran.code).toBe(0)
  })

  it('--host-key-checking controls how an unknown host key is handled', async () => {
    const runWithUnknownKey = (policy: string) =>
      tsplay(
        ...['-u', 'debian', '--private-key', key, ...sshOptions(`${folder.home}/unknown`)],
        '--host-key-checking',
        policy,
        '--output',
        'plain',
      )
    const strict = await runWithUnknownKey('strict')
    expect([strict.code, strict.stdout]).toEqual([4, expect.stringContaining('is not known: ')])
    const off = await runWithUnknownKey('off')
    expect([off.code, off.stderr]).toEqual([0, expect.stringContaining('host key checking is off')])
    expect((await runWithUnknownKey('strict')).code).toBe(4)
    expect((await runWithUnknownKey('accept-new')).code).toBe(0)
    expect((await runWithUnknownKey('strict')).code).toBe(0)
  })

  it('-k and -K prompt once for all hosts and never expose the password', async () => {
    const ran = await onTerminal(
      ['-u', user, '-k', '-K', '-e', '{"becoming": true}', '-vv', '--output', 'plain'],
      {
        'SSH password: ': password,
        'BECOME password [the SSH password]: ': '',
      },
    )
    expect(ran.text).toContain(`I am ${user} and root`)
    expect(ran).toMatchObject({
      code: 0,
      seen: false,
      asked: ['SSH password: ', 'BECOME password [the SSH password]: '],
    })
    expect(ran.text).not.toContain(password)
  })

  it('prompts for a passphrase during the run, and continues the output below the prompt', async () => {
    const locked = folder.write('locked', readFileSync(key, 'utf8'))
    const lock = spawnSync('ssh-keygen', ['-q', '-p', '-f', locked, '-N', password])
    expect(String(lock.stderr)).toBe('')
    const question = `Passphrase of ${locked}: `
    const ran = await onTerminal(['-u', 'debian', '--private-key', locked], { [question]: password })
    expect(ran).toMatchObject({ code: 0, asked: [question] })
    const [, after = ''] = ran.text.split(question)
    expect(after).toContain('I am debian and debian')
    expect(ran.text).not.toContain(password)
  })

  it('reads the passwords from files without a terminal', async () => {
    const file = folder.write('password', `${password}\nand more\n`)
    const becomeArgs = ['-u', user, '--connection-password-file', file, '-e', '{"becoming": true}', '-vv']
    const ran = await tsplay(...becomeArgs, '--become-password-file', file)
    expect(ran.stdout).toContain(`I am ${user} and root`)
    expect(ran.stdout + ran.stderr).not.toContain(password)
    const wrongPasswordFile = folder.write('wrong', 'not it\n')
    const refused = await tsplay(...becomeArgs, '--become-pass-file', wrongPasswordFile, '-l', 'one')
    expect(refused.stdout).toContain('sudo rejected the password to become root')
    expect(refused.stdout + refused.stderr).not.toContain('not it')
    expect(refused.code).toBe(2)
    expect(refused.stdout).toContain('unreachable=0    failed=1')
  })
  it('reads ansible_become_password from a variable file or the environment', async () => {
    const hosts = folder.write('own/hosts.yaml', 'all: { hosts: { one: {} } }\n')
    const login = ['-u', user, '--key-file', key, '-e', '{"becoming": true}', '-vv']
    const runWithPassword = async (value: string): Promise<CommandResult> => {
      folder.write('own/group_vars/all/secret.yaml', `ansible_become_password: ${value}\n`)
      const ran = await run(process.execPath, commandLine(login, hosts), { timeoutMs: 100_000 })
      expect(ran.stdout + ran.stderr).not.toContain(password)
      return ran
    }
    process.env.TSPLAY_TEST_WORD = password
    try {
      for (const value of [JSON.stringify(password), "<%= env('TSPLAY_TEST_WORD') %>"])
        expect((await runWithPassword(value)).stdout).toContain(`I am ${user} and root`)
      const refused = await runWithPassword("<%= env('TSPLAY_TEST_NONE', 'no') %>")
      expect(refused.stdout).toContain('sudo rejected the password to become root')
      expect(refused.code).toBe(2)
    } finally {
      delete process.env.TSPLAY_TEST_WORD
    }
  }, 300_000)
})
