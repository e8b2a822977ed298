import { describe, expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const head = '- hosts: web\n  gather_facts: false\n'

async function runForOutput(
  playbook: string,
  files: Readonly<Record<string, string>>,
  hosts = 1,
): Promise<string> {
  const ran = await play(head + playbook, { files, hosts })
  expect(ran.stderr).toBe('')
  expect(ran.exitCode).toBe(0)
  return ran.messages.map((line) => line.replace(/^h1: /, '')).join(' ')
}

describe('include_tasks', () => {
  const files = {
    'a.yaml': '- debug: { msg: "a<%= vars.item ?? 0 %>" }\n',
    'b.yaml': '- debug: { msg: "b<%= vars.item ?? 0 %>" }\n',
  }

  it('resolves a templated file name separately for each host', async () => {
    const ran = await play(
      `${head}  tasks:\n    - include_tasks: <%= ['a', 'b'][own - 1] %>.yaml\n    - debug: { msg: after }\n`,
      { files, hosts: 2 },
    )
    expect(ran.messages).toEqual(['h1: a0', 'h2: b0', 'h1: after', 'h2: after'])
  })

  it('evaluates the file name and when for each loop item', async () => {
    const tasks = '  tasks: [{ include_tasks: <%= item %>.yaml, loop: [a, b, x], when: "item !== \'x\'" }]\n'
    expect(await runForOutput(tasks, files)).toBe('aa bb')
  })

  it('reports errors in a file that is loaded at run time', async () => {
    const ran = await play(`${head}  tasks: [{ include_tasks: <%= 'bro' + 'ken' %>.yaml }]\n`, {
      files: { 'broken.yaml': '- cpy: {}\n' },
    })
    expect(ran.exitCode).toBe(2)
    expect(ran.stdout).toContain("'cpy' is neither a keyword nor a module")
  })

  it('passes keywords through apply, and its vars override set_fact', async () => {
    const tasks = `  tasks:
    - set_fact: { v: fact }
    - include_tasks: { file: c.yaml, apply: { environment: { E: applied }, vars: { w: block } } }
      vars: { v: param }
`
    const c = '- shell: echo $E\n  register: out\n- debug: { msg: "<%= out.stdout %> <%= v %> <%= w %>" }\n'
    expect(await runForOutput(tasks, { 'c.yaml': c })).toBe('applied param block')
  })

  it('rejects keywords that would have no effect', async () => {
    const ran = await play(
      `${head}  tasks: [{ include_tasks: a.yaml, become: true }, { import_tasks: a.yaml, register: x }]\n# tsplay: javascript\n`,
      { files },
    )
    expect(ran.stderr).toMatch(/'become' cannot be used with 'include_tasks'[\s\S]*apply: \{ become: … \}/)
    expect(ran.stderr).toMatch(/'register' cannot be used with 'import_tasks'/)
  })

  it('can include itself recursively until a condition is false', async () => {
    const again = `- debug: { msg: "<%= round %>" }
- set_fact: { round: <%= round + 1 %> }
- { include_tasks: again.yaml, when: round < 4 }
`
    expect(
      await runForOutput('  tasks: [{ set_fact: { round: 1 } }, { include_tasks: again.yaml }]\n', {
        'again.yaml': again,
      }),
    ).toBe('1 2 3')
  })

  it('applies --tags to a file that is loaded at run time', async () => {
    const ran = await play(`${head}  tasks: [{ include_tasks: <%= 'c' %>.yaml, tags: t }]\n`, {
      files: { 'c.yaml': '- { debug: { msg: tagged }, tags: t }\n- { debug: { msg: plain } }\n' },
      args: ['--tags', 't'],
    })
    expect(ran.messages).toEqual(['h1: tagged'])
  })
})

describe('include_role and import_role', () => {
  const files = {
    'roles/r/tasks/main.yaml': '- debug: { msg: "main <%= d %> <%= v %>" }\n',
    'roles/r/tasks/other.yaml': '- debug: { msg: "other <%= d %> <%= v %>" }\n',
    'roles/r/defaults/main.yaml': 'd: default\n',
    'roles/r/defaults/d2.yaml': 'd: default2\n',
    'roles/r/vars/main.yaml': 'v: var\n',
    'roles/r/vars/v2.yaml': 'v: var2\n',
    'roles/s/tasks/main.yaml': '- import_role: { name: t }\n',
    'roles/t/tasks/main.yaml':
      '- debug: { msg: "<%= ansible_role_name %> in <%= ansible_parent_role_names.join() %>" }\n- { command: "true", notify: t changed }\n',
    'roles/t/handlers/main.yaml': '- { name: t changed, debug: { msg: handled by <%= role_name %> } }\n',
  }

  it.each(['include_role', 'import_role'])(
    '%s supports tasks_from, vars_from and defaults_from',
    async (directive) => {
      const args = '{ name: r, tasks_from: other, vars_from: v2.yaml, defaults_from: d2 }'
      expect(await runForOutput(`  tasks: [{ ${directive}: ${args} }]\n`, files)).toBe('other default2 var2')
    },
  )

  it.each(['include_role', 'import_role'])('%s supports handlers_from', async (directive) => {
    const role = {
      'roles/h/tasks/main.yaml': "- { command: 'true', notify: changed }\n",
      'roles/h/handlers/main.yaml': '- { name: changed, debug: { msg: main } }\n',
      'roles/h/handlers/other.yaml': '- { name: changed, debug: { msg: other } }\n',
    }
    const playbook = `  tasks: [{ ${directive}: { name: h, handlers_from: other } }]\n`
    expect(await runForOutput(playbook, role)).toBe('other')
  })

  it('include_role accepts templates for name and tasks_from', async () => {
    expect(
      await runForOutput(
        "  tasks: [{ include_role: { name: <%= 'r' %>, tasks_from: <%= item %> }, loop: [main, other] }]\n",
        files,
      ),
    ).toBe('main default var other default var')
  })

  it('reject a missing file and an unknown argument', async () => {
    const ran = await play(
      `${head}  tasks: [{ include_role: { name: r, tasks_from: othr } }, { import_role: { name: r, task_from: x } }]\n`,
      { files },
    )
    expect(ran.stderr).toMatch(/no file 'othr'[\s\S]*did you mean 'other'/)
    expect(ran.stderr).toMatch(/unknown key 'task_from'[\s\S]*did you mean 'tasks_from'/)
  })

  it('keep role variables private, unless the role is imported or public', async () => {
    const tasks = (directive: string) =>
      `  tasks: [{ debug: { msg: "<%= String(vars.v) %>" } }, { ${directive} }, { debug: { msg: "<%= String(vars.v) %>" } }]\n`
    expect(await runForOutput(tasks('include_role: { name: r }'), files)).toBe(
      'undefined main default var undefined',
    )
    expect(await runForOutput(tasks('include_role: { name: r, public: true }'), files)).toBe(
      'undefined main default var var',
    )
    expect(await runForOutput(tasks('import_role: { name: r }'), files)).toBe('var main default var var')
  })

  it("load the role's handlers and set the role name variables", async () => {
    for (const directive of ['include_role', 'import_role'])
      for (const name of ['s', "<%= 's' %>"].slice(0, directive === 'import_role' ? 1 : 2))
        expect(await runForOutput(`  tasks: [{ ${directive}: { name: ${name} } }]\n`, files)).toBe(
          't in s handled by t',
        )
  })
})

describe('role variables', () => {
  it('include those of dependencies, even for an included role', async () => {
    const files = {
      'roles/low/defaults/main.yaml': 'd: low\nboth: low\n',
      'roles/low/vars/main.yaml': 'v: low\n',
      'roles/middle/meta/main.yaml': 'dependencies: [low]\n',
      'roles/top/meta/main.yaml': 'dependencies: [middle]\n',
      'roles/top/defaults/main.yaml': 'both: top\n',
      'roles/top/tasks/main.yaml': '- debug: { msg: "<%= d %> <%= v %> <%= both %>" }\n',
      'roles/top/tasks/other.yaml': '- debug: { msg: "other <%= d %> <%= v %> <%= both %>" }\n',
      'roles/called/meta/main.yaml': 'dependencies: [low]\n',
      'roles/called/tasks/main.yaml': "- { command: 'true', notify: h }\n- meta: flush_handlers\n",
      'roles/called/handlers/main.yaml': '- { name: h, debug: { msg: "h <%= d %> <%= v %>" } }\n',
    }
    const after = '- debug: { msg: "<%= vars.v ?? \'gone\' %>" }'
    for (const directive of ['include_role', 'import_role'])
      expect(
        await runForOutput(
          `  tasks:
    - ${directive}: { name: top, public: false }
    - ${directive}: { name: top, tasks_from: other, public: false }
    ${after}
`,
          files,
        ),
      ).toBe('low low top other low low top gone')
    expect(await runForOutput('  roles: [middle, top]\n', files)).toBe('low low top')
    expect(await runForOutput('  tasks: [{ include_role: { name: called } }]\n', files)).toBe('h low low')
  })

  it('override same-named variables of an enclosing role', async () => {
    const files = {
      'roles/outer/defaults/main.yaml': 'd: outer\nonly: outer\n',
      'roles/outer/vars/main.yaml': 'v: outer\n',
      'roles/outer/tasks/main.yaml': '- include_role: { name: inner }\n',
      'roles/inner/defaults/main.yaml': 'd: inner\n',
      'roles/inner/vars/main.yaml': 'v: inner\n',
      'roles/inner/tasks/main.yaml': '- debug: { msg: "<%= d %> <%= v %> <%= only %>" }\n',
    }
    expect(await runForOutput('  tasks: [{ include_role: { name: outer } }]\n', files)).toBe(
      'inner inner outer',
    )
    expect(await runForOutput('  roles: [outer]\n', files)).toBe('inner inner outer')
  })
})

describe('the roles of a play', () => {
  const files = {
    'roles/c/tasks/main.yaml': '- debug: { msg: "c<%= vars.cv ?? 0 %>" }\n',
    'roles/twice/tasks/main.yaml': '- debug: { msg: twice }\n',
    'roles/twice/meta/main.yaml': 'allow_duplicates: true\n',
    'roles/a/tasks/main.yaml': '- debug: { msg: a }\n',
    'roles/a/meta/main.yaml': 'dependencies: [{ role: c, cv: 1 }]\n',
    'roles/b/tasks/main.yaml': '- debug: { msg: b }\n',
    'roles/b/meta/main.yaml': 'dependencies: [{ role: c, cv: 1 }, { role: c, cv: 2 }]\n',
  }

  it('run once per set of parameters, unless allow_duplicates is set', async () => {
    expect(await runForOutput('  roles: [a, b, c, c, { role: c, cv: 2 }, twice, twice]\n', files)).toBe(
      'c1 a c2 b c0 twice twice',
    )
  })

  it('run at a later reference on hosts that skipped the first one', async () => {
    const first = "{ role: a, when: inventory_hostname === 'h1' }"
    expect(await runForOutput(`  roles: [${first}, { role: c, cv: 1 }, b]\n`, files, 2)).toBe(
      'c1 a h2: c1 c2 h2: c2 b h2: b',
    )
    expect(await runForOutput('  roles: [c, { role: c, become: false }]\n', files)).toBe('c0 c0')
  })
})

describe('handlers', () => {
  it('can be an include_tasks', async () => {
    const playbook = `  tasks: [{ command: 'true', notify: more }]
  handlers: [{ name: more, include_tasks: more.yaml, loop: [1, 2] }]
`
    expect(await runForOutput(playbook, { 'more.yaml': '- debug: { msg: "more <%= item %>" }\n' })).toBe(
      'more 1 more 2',
    )
  })

  it('are notified by a block for tasks that have no notify', async () => {
    const playbook = `  tasks: [{ notify: h, block: [{ command: 'true' }, { command: 'true', notify: g }] }]
  handlers: [{ name: g, debug: { msg: g } }, { name: h, debug: { msg: h } }]
`
    expect(await runForOutput(playbook, {})).toBe('g h')
    expect(await runForOutput(playbook.replace("{ command: 'true' }, ", ''), {})).toBe('g')
  })

  it('fail the notifying task if no handler has that name', async () => {
    const ran = await play(`${head}  tasks: [{ command: 'true', notify: <%= 'no' + 'body' %> }]\n`)
    expect(ran.stdout).toContain("no handler of this play is named 'nobody'")
    expect(ran.exitCode).toBe(2)
  })

  it('can have templated names, which are resolved for each host', async () => {
    const role = (vars: string) => ({
      'roles/r/tasks/main.yaml': "- { command: 'true', notify: 'r : restart web' }\n",
      'roles/r/handlers/main.yaml': '- { name: restart <%= svc %>, debug: { msg: role } }\n',
      'roles/r/defaults/main.yaml': vars,
    })
    const playbook = `  roles: [r]
  tasks: [{ command: 'true', notify: ['stop <%= own %>', start 1] }]
  handlers:
    - { name: 'stop <%= own %>', debug: { msg: 'stop <%= own %>' } }
    - { name: start <%= own %>, debug: { msg: start } }
`
    expect(await runForOutput(playbook.replace(', start 1', ''), role('svc: web\n'), 2)).toBe(
      'role h2: role stop 1 h2: stop 2',
    )
    const ran = await play(head + playbook, { files: role('svc: web\n'), hosts: 2 })
    expect(ran.messages).toEqual(['h1: role', 'h1: stop 1', 'h1: start'])
    expect(ran.stdout).toContain("no handler of this play is named 'start 1'")
  })

  it('can be notified with a role prefix', async () => {
    const files = {
      'roles/r/tasks/main.yaml': "- { command: 'true', notify: 'r : h' }\n",
      'roles/r/handlers/main.yaml': '- { name: h, debug: { msg: of r } }\n',
    }
    const playbook = '  roles: [r]\n  handlers: [{ name: h, debug: { msg: of the play } }]\n'
    expect(await runForOutput(playbook, files)).toBe('of r')
    const ran = await play(
      `${head}${playbook}  tasks: [{ command: 'true', notify: 'nobody : h' }]\n# tsplay: javascript\n`,
      {
        files,
      },
    )
    expect(ran.stderr).toMatch(/play\.yaml:5:38: error: no handler 'nobody : h'/)
    expect(ran.exitCode).toBe(1)
  })

  it('cannot be blocks', async () => {
    const ran = await play(`${head}  handlers: [{ block: [{ debug: { msg: x } }] }]\n# tsplay: javascript\n`)
    expect(ran.stderr).toContain('a block cannot be a handler')
  })
})
