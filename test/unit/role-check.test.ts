import { expect, it } from 'vitest'
import { compile, explained } from '../../scripts/roles/compile.js'
import { layerProblems } from '../../scripts/roles/layers.js'
import { nameProblems, namesOf } from '../../scripts/roles/names.js'
import { programOf } from '../../scripts/roles/program.js'
import { readerProblems } from '../../scripts/roles/readers.js'
import type { Problem } from '../../scripts/roles/sources.js'

const sourcesOf = (files: Record<string, string>) =>
  Object.entries(files).map(([path, text]) => ({ path, text }))
const linesOf = (problems: readonly Problem[]) => problems.map(({ at, message }) => `${at}: ${message}`)
const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text))

it('reports the faults of expressions at their lines', () => {
  const sources = sourcesOf({
    'roles/a/vars/main.yaml': 'a_private: 1\n',
    // The compiler reads the real file, whose function reads a setting that no role declares here.
    'roles/kube_addons/functions/dns.ts': 'export const kubeScalesDns',
    'roles/b/tasks/main.yaml': `- command: id <%= item.user %>
  loop: [{ user: root }]
  register: b_ids
  changed_when: b_ids.rc === 0
- debug: { msg: "<%= b_ids.results[0].item.usr %>" }
  when:
    - vars.a_private === 1
    - hostvars.h.b_unset
    - kubeScalesDns(groups.all, hostvars)
`,
  })
  const problems = compile(programOf(sources), 'roles-test').map((each) => explained(each, namesOf(sources)))
  expect(linesOf(problems)).toEqual(
    containing(
      "roles/b/tasks/main.yaml:5: Property 'usr' does not exist",
      ":7: 'a_private' is private to a (roles/a/vars/main.yaml:1). Declare it in Variables of roles/a/interface.ts",
      ":8: nothing sets 'b_unset'",
      ':9: Argument of type',
      ":9: nothing sets 'cluster_dns_nodes_per_replica'",
    ),
  )
})

it('reports a misspelled field after a lookup, and in a result that a module forwards', () => {
  const sources = sourcesOf({
    'roles/k3s_cluster/library/k3s_command.ts': '',
    'roles/a/vars/main.yaml': 'a_key: x\na_table: { x: { size: 1 } }\na_size: <%= a_table[a_key].sise %>\n',
    'roles/a/tasks/main.yaml': '- k3s_command: { argv: [token] }\n  register: a_run\n  until: a_run.rcx\n',
  })
  expect(linesOf(compile(programOf(sources), 'roles-test'))).toEqual(
    containing("main.yaml:3: Property 'sise' does not exist", "main.yaml:3: Property 'rcx' does not exist"),
  )
})

it('reports a misspelled phase or group where it is set, and where it is read', () => {
  const sources = sourcesOf({
    'roles/kube_common/interface.ts': 'export interface Params {\n  kube_phase?: PhaseName\n}',
    'playbooks/p.yaml': `- vars: { kube_phase: k3s-snapshot, pass: 1 }
- vars: { kube_phase: k3s-snapshots }
- vars: { kube_phase: 'encryption-<%= pass %>' }
- vars: { kube_phase: 'encrypt-<%= pass %>' }
- when: kube_phase === 'k3s-server'
- group_by: { key: kube_keeps }
- group_by: { key: kube_keep }
- group_by: { key: "kube_<%= pass ? 'join' : 'stay' %>" }
- group_by: { key: "kube_<%= pass ? 'join' : 'stays' %>" }
- add_host: { name: a, groups: kube_spares }
- when: groups.kube_keeps && groups[inventory_hostname].length > 0
- when: groups.kube_keep
`,
  })
  const problems = compile(programOf(sources), 'roles-test').map((each) => explained(each, namesOf(sources)))
  expect(problems.map(({ at }) => at)).toEqual(
    [2, 4, 5, 7, 9, 10, 12].map((line) => `playbooks/p.yaml:${line}`),
  )
  expect(problems[0]!.message).toMatch(/"k3s-snapshots".*add it in roles\/lib\/state\/phase-names.ts/)
  expect(problems[3]!.message).toMatch(/"kube_keep".*add it in roles\/kube_common\/interface.ts/)
})

it('reports declarations and definitions that do not match', () => {
  const sources = sourcesOf({
    'roles/a/interface.ts': `export interface Params {
  a_unset: string
  /** Default: false. */
  a_fine?: boolean
  a_bare?: boolean
}
export interface Results {
  a_done: boolean
}`,
    'roles/a/tasks/main.yaml': '- set_fact: { a_renamed: true }\n',
    'roles/b/interface.ts': 'export interface Results {\n  a_fine: boolean\n}',
    'playbooks/p.yaml':
      '- import_playbook: q.yaml\n  vars: { a_fine: true, a_bare: true, a_done: true, mode: 1 }\n',
  })
  expect(linesOf(nameProblems(sources))).toEqual(
    containing(
      "roles/a/interface.ts:2: nothing sets the parameter 'a_unset'",
      "roles/b/interface.ts:2: 'a_fine' is already declared at roles/a/interface.ts:4",
      ":5: the optional parameter 'a_bare' needs",
      ":8: a declares 'a_done', but does not set it",
      "roles/a/tasks/main.yaml:1: a sets 'a_renamed', but does not read it",
      "playbooks/p.yaml:2: declare the parameter 'mode'",
    ),
  )
})

it('reports a use of a higher layer, and a cycle of three roles', () => {
  const importing = (role: string) => `import type { T } from 'tsplay/roles/${role}/lib/types.js'`
  const sources = sourcesOf({
    'roles/firewall/tasks/main.yaml': '- block:\n    - include_role: { name: k3s_a }\n',
    'roles/kube_cluster/tasks/steps/check.yaml':
      '- include_role: { name: k3s_cluster, tasks_from: steps/check }\n',
    'roles/k3s_a/lib/a.ts': importing('k3s_b'),
    'roles/k3s_b/lib/b.ts': importing('k3s_c'),
    'roles/k3s_c/lib/c.ts': importing('k3s_a'),
  })
  expect(linesOf(layerProblems(sources)).filter((line) => line.startsWith('roles/'))).toEqual(
    containing('main.yaml:2: firewall (Host) may not use k3s_a', 'k3s_a → k3s_b → k3s_c → k3s_a'),
  )
})

it.each([
  ['roles/lib/cluster/a.ts', '../plan/b.js', 1],
  ['roles/lib/plan/a.ts', '../cluster/b.js', 0],
  ['roles/lib/plan/a.ts', 'tsplay/roles/kube_plan/interface.js', 1],
  ['roles/lib/kubeadm/a.ts', '../k3s/b.js', 1],
  ['roles/kube_plan/functions/a.ts', 'tsplay/roles/lib/k3s/b.js', 1],
  ['roles/k3s_agent/functions/a.ts', 'tsplay/roles/lib/k3s/b.js', 0],
])('checks the import in %s of %s', (path, imported, count) => {
  expect(
    layerProblems(sourcesOf({ [path]: `import { b } from '${imported}'` })).filter(({ at }) =>
      at.startsWith(path),
    ),
  ).toHaveLength(count)
})

it('reports a reader that states the type of a value of another role', () => {
  const sources = sourcesOf({
    'roles/a/interface.ts': 'export interface Results {\n  a_done: boolean\n}',
    'roles/a/functions/own.ts': 'type Own = HostVars<{ a_done?: boolean }>',
    'roles/b/functions/read.ts': `type Picked = HostVars<Pick<Results, 'a_done'> & { b_own: string }>
type Indexed = HostVars<{ a_done?: Results['a_done'] }>
type Inline = HostVars<{ b_own: () => void; a_done?: boolean }>
interface Host {
  a_done: boolean
}
type Named = HostVars<Host>`,
  })
  expect(linesOf(readerProblems(sources))).toEqual(
    containing("read.ts:3: take the type of 'a_done' from roles/a/interface.ts", 'read.ts:5: take the type'),
  )
})
