import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { openLab } from '../lab/lab.js'
import { ourLabDir } from '../lab/ours.js'

const root = resolve(import.meta.dirname, '../..')
const lab = openLab(ourLabDir())
const dir = mkdtempSync(join(tmpdir(), 'tsplay-e2e-'))
const knownHostsOption = `-o UserKnownHostsFile=${lab.dir}/known_hosts`
const key = join(lab.dir, 'id_ed25519')
const { address } = lab.hosts.find((host) => host.name === 'server-1')!

/** The command as installed from the npm package, not from the source tree. */
const tsplay = join(dir, 'prefix', 'bin', 'tsplay')

function run(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(tsplay, args, { cwd: dir, encoding: 'utf8', timeout: 60_000 })
  return { status, stdout, stderr, text: stdout + stderr }
}

function inventory(name: string, host: Record<string, unknown>): string {
  const path = join(dir, `${name}.yaml`)
  const vars = {
    ansible_host: address,
    ansible_user: 'debian',
    ansible_ssh_common_args: knownHostsOption,
    ...host,
  }
  writeFileSync(path, JSON.stringify({ all: { hosts: { [name]: vars } } }))
  return path
}

beforeAll(() => {
  const npm = (...args: string[]) => {
    const done = spawnSync('npm', args, {
      cwd: root,
      encoding: 'utf8',
      timeout: 280_000,
      killSignal: 'SIGKILL',
    })
    if (done.status !== 0) throw new Error(`npm ${args.join(' ')}: ${done.stderr}`)
    return done.stdout
  }
  // test/run.ts runs after a build. Building again would remove the program while other tests are starting it.
  if (process.env.TSPLAY_BUILT !== '1') npm('run', 'build')
  const [{ filename }] = JSON.parse(npm('pack', '--json', '--ignore-scripts', '--pack-destination', dir))
  npm('install', '--global', '--ignore-scripts', '--prefix', join(dir, 'prefix'), join(dir, filename))
  writeFileSync(
    join(dir, 'play.yaml'),
    '- hosts: all\n  gather_facts: false\n  tasks:\n    - { name: work, command: "true", changed_when: false }\n',
  )
})

afterAll(() => rmSync(dir, { recursive: true, force: true }))

describe('the installed command', () => {
  it('prints its version', () => {
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
    expect(run('--version').stdout).toBe(`tsplay ${version}\n`)
  })

  it('uses the code cache from the build', () => {
    const path = join(dir, 'prefix/lib/node_modules/tsplay/dist/runner/program.cjs')
    // V8 would reject the cache under the flags of this worker.
    const script = `import { readProgram } from './scripts/bundle/built-program.ts'
      console.log(String(readProgram(process.argv[1]).script.cachedDataRejected))`
    const args = ['--import', 'tsx', '--input-type=module', '-e', script, path]
    expect(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' })).toBe('false\n')
  })

  it('includes the roles and playbooks', () => {
    expect(run('-i', lab.inventoryPath, 'cluster.yaml', '--syntax-check')).toMatchObject({
      status: 0,
      text: '',
    })
    expect(run('-i', lab.inventoryPath, 'reset.yaml', '--syntax-check')).toMatchObject({
      status: 0,
      text: '',
    })
  })

  it('runs a playbook from the current directory over SSH', () => {
    const ran = run('-i', inventory('good', { ansible_ssh_private_key_file: key }), 'play.yaml', '-v')
    expect(ran.text).toContain('work  ok=1')
    expect(ran.status).toBe(0)
  })

  it('refuses a saved plan after an edit of a bundled role', () => {
    const path = inventory('local', { ansible_connection: 'local' })
    const [playbook, page] = [join(dir, 'apply.yaml'), join(dir, 'page')]
    const script = join(dir, 'prefix/lib/node_modules/tsplay/roles/k3s_reset/files/reset/50-files.sh')
    const original = readFileSync(script, 'utf8')
    writeFileSync(playbook, `- { hosts: all, tasks: [copy: { content: one, dest: ${page} }] }\n`)
    onTestFinished(() => rmSync(playbook))
    expect(run('plan', '-i', path, '--out', 'plan.json').status).toBe(0)

    writeFileSync(script, `${original}# edited\n`)
    const refused = run('apply', '-i', path, '--plan', 'plan.json')
    writeFileSync(script, original)
    expect(refused.text).toContain('different: the roles and playbooks of tsplay')
    expect(existsSync(page)).toBe(false)

    expect(run('apply', '-i', path, '--plan', 'plan.json').status).toBe(0)
    expect(readFileSync(page, 'utf8')).toBe('one')
  })

  it('tolerates a closed pipe', () => {
    const path = inventory('good', { ansible_ssh_private_key_file: key })
    const piped = spawnSync('bash', ['-c', `set -o pipefail; "${tsplay}" -i "${path}" play.yaml | head -1`], {
      cwd: dir,
      encoding: 'utf8',
    })
    expect(piped.status).toBe(0)
    expect(piped.stderr).toBe('')
  })

  it('finishes running tasks after the first interrupt, and exits with 130', async () => {
    const signalAndWait = 'touch /tmp/began; timeout 60 sh -c "until [ -e /tmp/go ]; do sleep 0.1; done"'
    const command = start([{ shell: signalAndWait }, { name: 'not reached', command: 'true' }])
    await waitOnHost('ls /tmp/began')
    command.child.kill('SIGINT')
    await expect.poll(command.text).toContain('interrupted: finishing the running tasks')
    await lab.exec('server-1', 'touch /tmp/go')
    expect(await command.code).toBe(130)
    expect(command.text()).not.toContain('not reached')
    expect(command.text()).toContain('RECAP')
    await lab.exec('server-1', 'rm /tmp/began /tmp/go')
  })

  it('kills running tasks after the second interrupt', async () => {
    const command = start([{ command: 'sleep 4321' }])
    await waitOnHost('pgrep -fx "sleep 4321"')
    command.child.kill('SIGINT')
    await expect.poll(command.text).toContain('interrupted: finishing the running tasks')
    command.child.kill('SIGINT')
    expect(await command.code).toBe(130)
    const leftoverCount = await lab.exec('server-1', 'pgrep -fx "sleep 4321" | wc -l', 'root')
    expect(leftoverCount.stdout.trim()).toBe('0')
  })

  /** Starts the command with a playbook of the given tasks, without waiting for it to exit. */
  function start(tasks: readonly object[]) {
    const playbook = join(dir, 'started.yaml')
    writeFileSync(playbook, JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]))
    const path = inventory('good', { ansible_ssh_private_key_file: key })
    const child = spawn(tsplay, ['-i', path, playbook], { cwd: dir })
    const chunks: Buffer[] = []
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => void chunks.push(chunk))
    const code = new Promise((done) => child.once('close', done))
    return { child, code, text: () => Buffer.concat(chunks).toString() }
  }

  const waitOnHost = (command: string) =>
    expect
      .poll(async () => (await lab.exec('server-1', command)).code, { timeout: 60_000, interval: 200 })
      .toBe(0)
})

describe('a terminal prompt', () => {
  /** Runs the command on a pseudo-terminal and types an answer. */
  function runWithAnswer(text: string | undefined, playbook = 'reset.yaml') {
    const command = `${tsplay} -i ${lab.inventoryPath} ${playbook} --output plain`
    return spawnSync('script', ['-qec', command, '/dev/null'], {
      cwd: dir,
      encoding: 'utf8',
      input: text === undefined ? '' : `${text}\n`,
    })
  }

  it('accepts only the cluster name as confirmation', () => {
    expect(runWithAnswer('tsplay-lab').status).toBe(0)
    const refused = runWithAnswer('yes')
    expect(refused.stdout).toContain('the answer is not the name of the cluster. Nothing was changed')
    expect(refused.status).toBe(2)
  })

  it.each([
    ['on Enter', 'minutes: 9', ''],
    ['on timeout', 'seconds: 0.3', undefined],
  ])('a pause shows its prompt and ends %s', (_how, time, typed) => {
    const task = `pause: { prompt: the balancer, ${time} }`
    writeFileSync(
      join(dir, 'pause.yaml'),
      `- hosts: server-1\n  gather_facts: false\n  tasks: [{ ${task} }]\n`,
    )
    const ran = runWithAnswer(typed, 'pause.yaml')
    expect(ran.stdout).toContain('the balancer: ')
    expect(ran.status).toBe(0)
  })

  it('fails before touching any host if there is no terminal', () => {
    const ran = run('-i', lab.inventoryPath, 'reset.yaml')
    expect(ran.stderr).toMatch(
      /reset\/cluster\.yaml:\d+:\d+: error: 'typed_name' needs an answer, but there is no terminal/,
    )
    expect(ran.status).toBe(1)
  })
})

describe('error messages for bad input', () => {
  const cases: readonly (readonly [string, () => string[], number, RegExp])[] = [
    [
      'a broken inventory',
      () => {
        writeFileSync(join(dir, 'broken.yaml'), 'all:\n  hosts:\n    a: { port: [\n')
        return ['-i', 'broken.yaml', 'play.yaml']
      },
      1,
      /broken\.yaml:\d+:\d+: error: /,
    ],
    ['a missing inventory', () => ['-i', 'none.yaml', 'play.yaml'], 1, /there is no inventory none\.yaml/],
    ['a missing playbook', () => ['-i', `${address},`, 'none.yaml'], 1, /no playbook 'none\.yaml'/],
    [
      'an unknown module',
      () => {
        writeFileSync(join(dir, 'typo.yaml'), '- hosts: all\n  tasks: [{ comand: "true" }]\n')
        return ['-i', `${address},`, 'typo.yaml']
      },
      1,
      /typo\.yaml:2:13: error: 'comand' is neither a keyword nor a module[\s\S]*did you mean 'command'/,
    ],
    [
      'a missing role',
      () => {
        writeFileSync(join(dir, 'role.yaml'), '- hosts: all\n  roles: [nosuchrole]\n')
        return ['-i', `${address},`, 'role.yaml']
      },
      1,
      /role\.yaml:2:11: error: no role 'nosuchrole'/,
    ],
    [
      'an unreachable host',
      () => [
        '-i',
        inventory('refused', { ansible_port: 2222, ansible_ssh_private_key_file: key }),
        'play.yaml',
      ],
      4,
      /unreachable refused .*port 2222 refused the connection/,
    ],
    [
      'a wrong key',
      () => {
        spawnSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(dir, 'wrong')])
        return [
          '-i',
          inventory('wrongkey', { ansible_ssh_private_key_file: join(dir, 'wrong') }),
          'play.yaml',
        ]
      },
      4,
      /unreachable wrongkey .*rejects the login as debian/,
    ],
    [
      'an unknown host key',
      () => [
        '-i',
        inventory('stranger', {
          ansible_ssh_private_key_file: key,
          ansible_ssh_common_args: '-o UserKnownHostsFile=/dev/null',
        }),
        'play.yaml',
      ],
      4,
      /unreachable stranger .*SHA256:/,
    ],
    [
      'a limit that matches no host',
      () => ['-i', `${address},`, 'play.yaml', '-l', 'nosuch'],
      6,
      /no host or group is called nosuch/,
    ],
  ]

  it.each(cases)('%s', (_name, args, status, message) => {
    const ran = run(...args())
    expect(ran.text).toMatch(message)
    expect(ran.text).not.toMatch(/^\s+at .*\.js:\d+/m)
    expect(ran.status).toBe(status)
  })
})
