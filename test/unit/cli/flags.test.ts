import { homedir } from 'node:os'
import { expect, it } from 'vitest'
import { withExtraVars } from '../../../runner/app/options/extra-vars.js'
import { optionTable } from '../../../runner/app/options/option-table.js'
import { matchingNames } from '../../../runner/cli/arguments.js'
import { commandWords } from '../../../runner/cli/command-line.js'
import { candidates } from '../../../runner/cli/commands/completion.js'
import { helpRequest } from '../../../runner/cli/commands/help.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { findPlaybookCommand } from '../../../runner/cli/find-command.js'
import { parserRows } from '../../../runner/cli/flags/table.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { playbookCommand, playbookCommands } from '../../../runner/cli/playbook-commands.js'
import { shippedPath } from '../../../runner/cli/playbook-docs.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { temporaryFolder } from '../../support/playbook.js'

const commands = playbookCommands().map(([name]) => playbookCommand(name)!)
const project = (files = {}) =>
  temporaryFolder({ 'inventory.yaml': 'gpu: { hosts: { g1: , g2: } }', ...files })

function parse(line: string, cwd = project()) {
  const argv = line.split(' ')
  const found = findPlaybookCommand(argv, cwd)
  const parsed = found
    ? playbookRun(found.command, found.rest, cwd).options
    : parseOptions(argv, undefined, cwd)
  const options = withExtraVars(parsed, diskFiles())
  return { ...options, variables: Object.fromEntries(options.extraVars) }
}

it.each([
  ['scale --pool gpu --replicas 0', { pool: 'gpu', replicas: 0 }],
  ['--pool gpu scale -e pool=cpu -e replicas=2', { pool: 'gpu', replicas: '2' }],
  ['--pool gpu scale.yaml', { pool: 'gpu' }],
  ['remove-node 007 --force-removal', { node: '007', force: true }],
  ['remove-node a b,c --node d', { node: 'a,b,c,d' }],
  ['patch a --check b', { cluster_named_nodes: 'a,b' }],
  ...[
    'plan',
    'apply',
    'cluster',
    'upgrade',
    'scale',
    'replace',
    'remove-node',
    'reboot',
    'patch',
    'docker',
  ].map((name): [string, object] => [`${name} --force-drain`, { cluster_force_drain: true }]),
  ['upgrade 1.34.2', { k3s_version: 'v1.34.2+k3s1', kubeadm_version: 'v1.34.2' }],
  ['upgrade --k3s-version v1.34.2+k3s2', { k3s_version: 'v1.34.2+k3s2' }],
  ['restore --lost a,b --lost c --from=d', { lost: ['a', 'b', 'c'], from: 'd' }],
  ['patch --no-drain --batch 25%', { drain: false, batch: '25%' }],
  ['patch --drain --check', { drain: true }],
  ['apply --pru --kubeconfig=~/config', { prune_nodes: true, kubeconfig: `${homedir()}/config` }],
  ['kubeconfig -u debian --for-user ann --role-namespace shop', { user: 'ann', namespace: 'shop' }],
  ['backup --keep-connections 30', {}],
  ['verify --check', {}],
])('tsplay %s sets its variables', (line, expected) => {
  const { variables, warnings } = parse(line)
  expect([variables, warnings]).toEqual([expected, []])
})

it.each([
  ['scale --replicas two --pool=', /--pool needs a value.*--replicas must be a whole number, not 'two'/s],
  ['scale --replicas -1', 'must be a whole number'],
  ['scale --pool a --pool b', 'takes one value'],
  ['scale --replica 2', 'did you mean --replicas?'],
  ['scale gpu 2', 'for example: tsplay scale --pool gpu --replicas 2'],
  ['upgrade 1.34.1 1.34.2', 'takes one VERSION'],
  ['reboot --node=', 'needs a value'],
  ['reboot ,', 'needs a value'],
  ['remove-node a --discard', 'did you mean --discard-volumes or --discard-volume?'],
  ['apply --prune-nodes', 'did you mean --prune?'],
  ['reboot --drain --no-drain', 'cannot be used together'],
  ['reboot --batch half', 'a number or a percentage'],
  ['upgrade 1.34', 'VERSION must be a full version'],
  ['upgrade --version v1.34.2', 'did you mean tsplay upgrade v1.34.2?'],
  ['verify --checks pods,name', 'did you mean names?'],
  ['token --new-token-file nowhere', 'nowhere does not exist'],
  ['kubeconfig --user ann --role view', 'did you mean --for-user?'],
  ['kubeconfig --us=ann --kubeconfig ann.yaml', 'did you mean --for-user?'],
  ['kubeconfig --for-user ann --namespace shop', 'did you mean --role-namespace?'],
])('refuses tsplay %s', (line, message) => {
  expect(() => parse(line)).toThrow(message)
})

it.each([
  ['backup --keep 30', { keepConnectionsSeconds: 30 }, { keep: 0 }, '--keep-backups'],
  ['backup.yaml --kee=30', { keepConnectionsSeconds: 30 }, { keep: 0 }, '--keep-backups'],
  ['backup --keep 30 -e keep=3', { keepConnectionsSeconds: 30 }, { keep: '3' }, '--keep-backups'],
  ['scale --force', { forceHandlers: true }, {}, '--force-drain'],
  ['reset --force', { forceHandlers: true }, {}, '--force-reset'],
  ['kubeconfig --user debian -e user=ann', { user: 'debian' }, { user: 'ann' }, '--for-user'],
])('tsplay %s keeps its meaning, and warns', (line, options, variables, flag) => {
  const parsed = parse(line)
  expect(parsed).toMatchObject({ ...options, warnings: [{ hint: expect.stringContaining(flag) }] })
  expect(parsed.variables).toEqual(variables)
})

it('no flag changes the meaning of an abbreviation', () => {
  const prefixes = Object.keys(optionTable)
    .flatMap((name) => [...name].map((_, at) => name.slice(0, at + 1)))
    .filter((prefix) => matchingNames(prefix, optionTable).length === 1)
  const changed = commands.flatMap(({ name, flags }) => {
    const table = { ...optionTable, ...parserRows(flags) }
    return prefixes
      .filter((word) => word in parserRows(flags) || matchingNames(word, table).length > 1)
      .map((word) => `${name} --${word}`)
  })
  // --print-manifests needs shards, which kubeconfig.yaml has always refused.
  expect(changed).toEqual(['kubeconfig --print'])
})

it('each option of a command has a flag, and each example is valid', () => {
  for (const { header, flags } of commands) {
    expect([...flags.keys()]).toEqual([...header.options.keys()])
    for (const line of header.examples!) expect(parse(line.replace('tsplay ', '')).warnings).toEqual([])
  }
})

it.each([
  ['remove-node', { node: 'a,b', force: true }, 'remove-node a b --force-removal'],
  ['backup', { with_tls: false, keep: 3, other: 'x' }, 'backup --no-tls --keep-backups 3 -e other=x'],
  ['restore', { lost: ['a', 'b'] }, 'restore --lost a,b'],
])('writes the command line of %s', (name, variables, line) => {
  expect([commandWords(name, variables).join(' '), parse(line).variables]).toEqual([line, variables])
})

it.each([
  ['no header', ''],
  ['an option without a type', '- { description: d, options: { keep: dumps to keep } }\n'],
  [
    'an option with a type',
    '- { description: d, options: { keep: { type: int, flag: keep-dumps, description: d } } }\n',
  ],
])("--keep sets no variable of a user's backup.yaml with %s", (_title, header) => {
  const cwd = project({ 'backup.yaml': `${header}- { hosts: all, vars: { keep: 2 } }` })
  for (const name of ['backup', 'backup.yaml']) expect(parse(`${name} --keep 30`, cwd).variables).toEqual({})
})

it('an option takes its declaration from another file, and overrides its fields', () => {
  const cwd = project({
    'shared.yaml': '- { part: Options., options: { age: { type: int, flag: days, description: days } } }',
    'same.yaml': '- { description: Same., options: { age: { from: shared.yaml } } }',
    'own.yaml': '- { description: Own., options: { age: { from: shared.yaml, flag: max-age } } }',
    'typo.yaml': '- { description: Typo., options: { aeg: { from: shared.yaml } } }',
  })
  expect(parse('same.yaml --days 7', cwd).variables).toEqual({ age: 7 })
  expect(parse('own.yaml --max-age 7', cwd).variables).toEqual({ age: 7 })
  expect(() =>
    loadPlan({ playbooks: ['typo.yaml'], inventories: [], extraVars: new Map(), files: diskFiles(), cwd }),
  ).toThrow("the option 'aeg': shared.yaml does not exist, or does not declare it")
})

it("a user's playbook declares flags, but none of a run", () => {
  const playbook = (name: string) =>
    `- { description: d, options: { ${name}: { type: int, description: d } } }\n- hosts: all`
  const cwd = project({
    'site.yaml': playbook('max_age'),
    'apply.yaml': playbook('age'),
    'bad.yaml': playbook('forks'),
  })
  expect(parse('site.yaml --max-age 3', cwd).variables).toEqual({ max_age: 3 })
  expect(parse('plan --age 3 --prune', cwd).variables).toEqual({ age: 3, prune_nodes: true })
  expect(() => parse('bad.yaml --forks 3', cwd)).toThrow('--forks is an option of tsplay')
})

it.each([
  ['a manifest', 'apiVersion: v1\nkind: Pod\n', false],
  ['several manifests', 'apiVersion: v1\nitems:\n- a\n---\napiVersion: v1\n', false],
  ['an inventory', 'all:\n  hosts:\n    a:\n', false],
  ['a list of tasks', '- name: Wait\n  command: sleep 1\n', false],
  ['an empty file', '', false],
  ['a playbook', '- ansible.builtin.import_playbook: other.yaml\n', true],
  ['a playbook with a syntax error', '- hosts: "all\n  tasks: [\n', true],
])('only a playbook replaces a command: %s', (_title, text, replaces) => {
  const { playbooks } = parse('upgrade', project({ 'upgrade.yaml': text }))
  expect(playbooks).toEqual([replaces ? 'upgrade.yaml' : shippedPath('upgrade.yaml')])
})

it.each([
  ['scale --repl', ['--replicas']],
  ['scale --pool g', ['gpu']],
  ['remove-node g', ['g1', 'g2']],
  ['verify --checks pods,na', ['pods,names']],
  ['help op', ['options']],
])('completes tsplay %s', (line, words) => {
  const found = candidates(line.split(' '), {
    stdout: process.stdout,
    stderr: process.stderr,
    cwd: project(),
  })
  expect(found.map(([word]) => word)).toEqual(words)
})

it('the help fits one screen, and has the options of a run on a second page', () => {
  const page = String(helpRequest(['help']))
  expect(page.split('\n').length).toBeLessThanOrEqual(50)
  expect(page).not.toMatch(/.{81}/)
  expect(helpRequest(['help', 'options'])).toContain('--keep-connections')
  expect(helpRequest(['help', 'scale'])).toEqual(['scale', '--help'])
})
