import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { manPage } from '../../../runner/cli/commands/man.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { unlockRun } from '../../../runner/cli/commands/unlock.js'
import { findPlaybookCommand } from '../../../runner/cli/find-command.js'
import { helpPage, playbookHelp } from '../../../runner/cli/help.js'
import { shippedNames } from '../../../runner/cli/playbook-docs.js'
import { temporaryFolder } from '../../support/playbook.js'

const project = (files: Record<string, string> = {}) => temporaryFolder({ 'inventory.yaml': '', ...files })

function request(line: string, cwd = project()) {
  const found = findPlaybookCommand(line.split(' '), cwd)
  return found && playbookRun(found.command, found.rest, cwd)
}

it.each([
  ['apply', { playbooks: ['apply.yaml'], review: 'ask', check: false, extraVars: new Map() }],
  ['apply --yes --prune', { review: 'yes', extraVars: new Map([['prune_nodes', true]]) }],
  ['apply --check --yes', { review: 'show', check: true }],
  ['apply --plan saved', { review: 'yes', planFile: 'saved' }],
  ['apply --out jsonl', { output: 'jsonl', planOut: undefined }],
  ['plan --fail-on-change', { playbooks: ['apply.yaml'], review: 'show', check: true, failOnChange: true }],
  [
    'plan --out saved --markdown - --prune',
    { planOut: 'saved', planMarkdown: '-', extraVars: new Map([['prune_nodes', true]]) },
  ],
  [
    'scale -e pool=gpu --prune',
    { review: 'ask', extraVarSources: ['pool=gpu'], extraVars: new Map([['prune', true]]) },
  ],
  ['remove-node --yes', { playbooks: ['remove-node.yaml'], review: 'yes' }],
  ['reset', { review: undefined }],
  ['restore -C', { review: 'show' }],
  ['status --check', { review: undefined }],
  ['prepare --shard 1/2', { review: undefined }],
  ['--inv status -l docker upgrade', { playbooks: ['upgrade.yaml'], review: 'ask', inventories: ['status'] }],
])('tsplay %s', (line, options) => {
  expect(request(line)?.options).toMatchObject({ ...options, isBrief: true })
})

it.each([
  ['apply cluster.yaml', 'does not take an argument'],
  ['apply --tags firewall', '--tags cannot be used'],
  ['upgrade --shard 1/2', '--shard cannot be used with tsplay upgrade'],
  ['plan --resume', '--resume cannot be used'],
  ['apply --plan saved --check', 'cannot be used together'],
  ['apply --plan=', 'needs the name of a file'],
  ['upgrade --plan saved', 'only tsplay apply'],
  ['reset --yes', '--confirm takes the name of the cluster'],
  ['stauts', 'did you mean tsplay status?'],
  ['-i hosts upgarde', 'did you mean tsplay upgrade?'],
  ['remove', 'did you mean tsplay remove-node?'],
  ['inventry --list', 'did you mean tsplay inventory?'],
  ['-i hosts explain', 'must be the first word'],
  ['site', 'did you mean tsplay site.yml?'],
  ['frobnicate', 'tsplay --help lists the commands'],
])('refuses tsplay %s', (line, message) => {
  expect(() => request(line, project({ 'site.yml': '' }))).toThrow(message)
})

const plays = '- hosts: all\n'

it.each([
  ['-i hosts status.yaml', {}],
  ['site.yaml --limit docker', {}],
  ['docker -i hosts -m ping', {}],
  ['-i hosts cluster -ba uptime', {}],
  ['status -i hosts', { status: plays }],
  ['plan -i hosts', { 'playbooks/plan': plays }],
  ['backup', { backup: '$ANSIBLE_VAULT;1.1;AES256\n' }],
  ['-i hosts apply', { apply: plays }],
])('tsplay %s with the files %j is no command', (line, files) => {
  expect(request(line, project(files))).toBeUndefined()
})

it.each([
  ['plan', { plan: '{"version":1}' }],
  ['kubeconfig', { kubeconfig: 'apiVersion: v1\n' }],
  ['backup', { 'backup/file': '' }],
  ['apply', { apply: plays }],
])('tsplay %s with the files %j is a command', (line, files) => {
  expect(request(line, project(files))).toBeDefined()
})

it('uses ./inventory.yaml only if nothing names an inventory, and says so', () => {
  const byDefault = { options: { inventories: ['inventory.yaml'] }, notes: ['Using ./inventory.yaml'] }
  expect([request('apply'), unlockRun(['a'], project())]).toMatchObject([byDefault, byDefault])
  expect(request('status -i prod')).toMatchObject({ options: { inventories: ['prod'] }, notes: [] })
  const cwd = project({ 'ansible.cfg': '[defaults]\ninventory = prod\n', prod: '' })
  expect(request('status', cwd)).toMatchObject({ options: { inventories: [join(cwd, 'prod')] }, notes: [] })
  expect(() => request('apply', temporaryFolder())).toThrow('tsplay apply -i FILE')
})

it('the help and the man page have each shipped playbook, and its help fits 80 columns', () => {
  const [help, man, cwd] = [helpPage(), manPage().replaceAll('\\-', '-'), temporaryFolder()]
  for (const file of [...shippedNames().filter((name) => name !== 'unlock.yaml'), 'plan.yaml']) {
    const name = file.replace('.yaml', '')
    expect(help).toMatch(new RegExp(`^  ${name} .*\\.$`, 'm'))
    expect(man).toContain(`\\fBtsplay ${name}\\fR`)
    const page = request(`${name} --help`, cwd)!.help!()
    expect(page).toContain(`Usage: tsplay ${name} `)
    expect(page).not.toMatch(/.{81}| [a-z-]+\.yaml/)
  }
  for (const page of [request('scale -h')!.help!(), playbookHelp(['scale.yaml'], cwd)])
    expect(page).toMatch(/^ +--replicas N .* the number/m)
})

describe("a user's copy of a playbook", () => {
  async function run(line: string, play: string, answers: string[] = []) {
    const cwd = project({ 'remove-node.yaml': `- { hosts: a, gather_facts: false, ${play} }\n` })
    const { options, notes, commandForm } = request(`remove-node -i a, -c local ${line}`, cwd)!
    expect(notes).toEqual(['Using ./remove-node.yaml instead of the shipped playbook'])
    let output = ''
    const [stream, { signal }] = [{ write: (text: string) => (output += text) }, new AbortController()]
    const context = { stdout: stream, stderr: stream, colour: false, cwd, stop: signal, abort: signal }
    const ask = async () => answers.shift() ?? expect.unreachable()
    const code = await runApp(options, { ...context, commandForm, ask, interrupt: () => undefined })
    return { code, output, cwd }
  }

  it('asks for a variable once, and then for the yes', async () => {
    const play =
      'vars_prompt: [{ name: node }], tasks: [{ copy: { content: <%= node %>, dest: <%= playbook_dir %>/out } }]'
    const answers = ['agent-1', 'yes']
    const { code, cwd } = await run('--output plain', play, answers)
    expect([code, answers, readFileSync(join(cwd, 'out'), 'utf8')]).toEqual([0, [], 'agent-1'])
  })

  it("keeps the user's names of tasks, and messages, as they are written", async () => {
    const text = 'Install backup.yaml and token.yaml'
    const { output } = await run(
      '--check',
      `tasks: [{ name: ${text}, command: 'true' }, { debug: { msg: run status.yaml } }]`,
    )
    expect(output).toMatch(new RegExp(`~ ${text}.*run status.yaml`, 's'))
  })
})
