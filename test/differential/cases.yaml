# Regression cases: small projects that must behave the same in tsplay and ansible-core. The default hosts are a, b and c.
an include loop goes host by host:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: roll, include_tasks: t.yml, loop: "{{ ansible_play_hosts }}", when: inventory_hostname == item }
          - { name: change, debug: { msg: x }, changed_when: true, notify: again }
        handlers:
          - { name: again, include_tasks: t.yml, loop: [c, b, a], when: inventory_hostname != item and item != 'c' }
    t.yml: [{ name: stop, debug: { msg: "{{ item }}" } }, { name: start, debug: { msg: "{{ item }}" } }]

hostvars lacks the variables of the play, and can be a value:
  files:
    inventory/hosts.yml: { all: { hosts: { a: { port: 1 }, b: { port: 2, broken: "{{ nothing }}" }, c: {} } } }
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { port: 9, nodes: "{{ groups.all | map('extract', hostvars) | list }}" }
        tasks:
          - { name: ports, debug: { msg: "{{ hostvars.b.port }} {{ hostvars.c.port | default('none') }}" } }
          - { name: names, debug: { msg: "{{ nodes | map(attribute='inventory_hostname') | join(',') }}" } }
          - { name: lists, debug: { msg: "{{ hostvars.b.ansible_play_hosts is defined }}" } }

the hosts of a play after end_host, with an order:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        order: reverse_sorted
        tasks:
          - { meta: end_host, when: inventory_hostname == 'b' }
          - { name: hosts, debug: { msg: ["{{ ansible_play_hosts }}", "{{ ansible_play_batch }}"] } }

the first host decides whether the play ends:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks: [{ meta: end_play, when: inventory_hostname == 'c' }, { name: after, debug: { msg: x } }]

handlers see the parameters of their role:
  files:
    roles/r/tasks/main.yml: [{ name: change, debug: { msg: x }, changed_when: true, notify: "restart {{ unit }}" }]
    roles/r/handlers/main.yml: [{ name: "restart {{ unit }}", debug: { msg: "{{ unit }}" } }]
    site.yml:
      - { hosts: a, gather_facts: false, roles: [{ role: r, unit: web }, { role: r, vars: { unit: db } }] }

handlers of an included role come last, and only once it is included:
  files:
    roles/r/tasks/main.yml: [{ name: in role, debug: { msg: x } }]
    roles/r/handlers/main.yml: [{ name: of role, debug: { msg: "{{ item }}" }, listen: topic }]
    site.yml:
      - hosts: a
        gather_facts: false
        tasks:
          - { name: first, debug: { msg: x }, changed_when: true, notify: topic }
          - { meta: flush_handlers }
          - { name: second, debug: { msg: x }, changed_when: true, notify: topic }
          - { name: use, include_role: { name: r }, loop: [1, 2] }
        handlers: [{ name: of play, debug: { msg: x }, listen: topic }]

a flush inside a loop does not pass the item to handlers:
  files:
    t.yml: [{ name: change, debug: { msg: x }, changed_when: true, notify: h }, { meta: flush_handlers }]
    site.yml:
      - hosts: a
        gather_facts: false
        tasks: [{ name: loop, include_tasks: t.yml, loop: [1] }]
        handlers: [{ name: h, debug: { msg: "{{ item | default('-') }}" } }]

the variables of entries, parents and dependencies:
  files:
    ansible.cfg: "[defaults]\nprivate_role_vars = true\n"
    roles/inner/tasks/main.yml:
      - { name: inner, debug: { msg: ["{{ x }}", "{{ y }}", "{{ z }}", "{{ ansible_parent_role_names is defined }}"] } }
    roles/outer/meta/main.yml: { dependencies: [inner] }
    roles/outer/defaults/main.yml: { z: default }
    site.yml:
      - hosts: a
        gather_facts: false
        pre_tasks: [{ name: set, set_fact: { x: fact, y: fact } }]
        roles: [{ role: outer, vars: { x: vars }, y: parameter }]
        tasks: [{ name: after, debug: { msg: "{{ z is defined }}" } }]

a public role holds for all hosts, from its include on:
  files:
    roles/r/defaults/main.yml: { x: default }
    roles/r/tasks/main.yml: [{ name: in role, debug: { msg: "{{ x }}" } }]
    t.yml: [{ name: import, import_role: { name: r } }]
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: before, debug: { msg: "{{ x is defined }}" } }
          - { name: use, include_tasks: t.yml, when: inventory_hostname == 'b' }
          - { name: after, debug: { msg: "{{ x is defined }}" } }

the vars of a block win over those of an import:
  files:
    t.yml: [{ block: [{ name: show, debug: { msg: "{{ x }}" } }], vars: { x: block } }]
    site.yml: [{ hosts: a, gather_facts: false, tasks: [{ import_tasks: t.yml, vars: { x: import } }] }]

an item sees the registered result of the previous item:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { found: "{{ result.stdout | default('') == 'b' }}" }
        tasks:
          - { name: first, stat: { path: / } }
          - { name: try, command: "echo {{ item }}", loop: [a, b, c, d], register: result, when: not found }
          - { name: tried, debug: { msg: "{{ result.results | map(attribute='stdout', default='-') }}" } }
          - { name: again, stat: { path: / } }
          - { name: look, stat: { path: "{{ seen.stat.path | default('') }}/{{ item }}" }, loop: [usr, bin], register: seen }
          - { name: seen, debug: { msg: "{{ seen.results | map(attribute='stat.path') }}" } }

a failure in always that exceeds max_fail_percentage stops the other hosts:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        max_fail_percentage: 0
        tasks:
          - block: [{ name: work, debug: { msg: x } }]
            always: [{ name: fail, fail: {}, when: inventory_hostname == 'b' }, { name: after, debug: { msg: x } }]

an added host joins the hosts of the play, if the inventory changes:
  files:
    t.yml:
      - { name: before, debug: { msg: "{{ listed }}" } }
      - { name: add, add_host: { name: d, x: 1 }, changed_when: false }
      - { name: after, debug: { msg: "{{ listed }}" } }
    group_vars/all.yml: { listed: ["{{ ansible_play_hosts }}", "{{ ansible_play_hosts_all }}", "{{ ansible_play_batch }}"] }
    site.yml:
      - { hosts: "all:!c", gather_facts: false, serial: 1, tasks: [{ import_tasks: t.yml }] }
      - { hosts: a, gather_facts: false, tasks: [{ import_tasks: t.yml }] }

run_once shares its variables with hosts that are not at the task:
  files:
    v.yml: { y: included }
    t.yml:
      - { name: set, set_fact: { x: fact }, run_once: true, register: result }
      - { name: vars, include_vars: v.yml, run_once: true }
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { include_tasks: t.yml, when: inventory_hostname == 'b' }
          - { name: show, debug: { msg: "{{ x }} {{ y }} {{ result.changed }}" } }

run_once shares only the variables that the task sets for its own host:
  files:
    own.yml: { z: own }
    v.yml: { y: included }
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: own, set_fact: { x: "{{ inventory_hostname }}" } }
          - { name: own vars, include_vars: own.yml, when: inventory_hostname == 'a' }
          - { name: skipped, set_fact: { x: skipped }, run_once: true, when: false }
          - { name: other, set_fact: { x: other }, run_once: true, delegate_to: c, delegate_facts: true }
          - { name: self, set_fact: { x: self }, run_once: true, delegate_to: a, delegate_facts: true }
          - { name: vars, include_vars: v.yml, run_once: true }
          - { name: show, debug: { msg: "{{ x }} {{ y }} {{ z is defined }}" } }

a failure with run_once stops hosts that are not at the task:
  files:
    t.yml: [{ name: fail, fail: {}, run_once: true }]
    site.yml:
      - hosts: all
        gather_facts: false
        tasks: [{ include_tasks: t.yml, when: inventory_hostname == 'b' }, { name: after, debug: { msg: x } }]

a role that has run still runs the roles that it imports:
  files:
    roles/inner/tasks/main.yml: [{ name: inner, debug: { msg: x } }]
    roles/outer/tasks/main.yml: [{ name: outer, debug: { msg: x } }, { block: [{ import_role: { name: inner } }] }]
    site.yml: [{ hosts: a, gather_facts: false, roles: [outer, outer] }]

an added host comes first in all:
  files:
    site.yml:
      - { hosts: a, gather_facts: false, tasks: [{ name: add, add_host: { name: d, groups: made }, changed_when: false }] }
      - { hosts: all, gather_facts: false, serial: 1, tasks: [{ name: show, debug: { msg: "{{ groups.all }}" } }] }

a host that failed in an earlier play keeps its place in a batch:
  files:
    site.yml:
      - { hosts: all, gather_facts: false, tasks: [{ name: fail, fail: {}, when: inventory_hostname == 'b' }] }
      - { hosts: all, gather_facts: false, serial: 2, tasks: [{ name: show, debug: { msg: x } }] }

always does not run for a block that has not begun:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - { name: fail, fail: {}, when: inventory_hostname == 'b', any_errors_fatal: true }
          - { block: [{ name: work, debug: { msg: x } }], always: [{ name: clean, debug: { msg: x } }] }

the condition of import_playbook applies to the handlers of roles only:
  files:
    roles/r/handlers/main.yml: [{ name: of role, debug: { msg: x }, listen: topic }]
    p.yml:
      - hosts: a
        gather_facts: false
        roles: [r]
        tasks: [{ name: change, debug: { msg: x }, changed_when: true, notify: topic, register: result }]
        handlers: [{ name: of play, debug: { msg: x }, listen: topic }]
    site.yml: [{ import_playbook: p.yml, when: result is not defined }]

handlers run although the tags of their play are not selected:
  options: [--tags=task]
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        tags: [play]
        tasks: [{ name: change, debug: { msg: x }, changed_when: true, notify: h, tags: [task] }]
        handlers: [{ name: h, debug: { msg: x } }]

end_host in always keeps the failure:
  files:
    site.yml:
      - hosts: a,b
        gather_facts: false
        tasks: [{ block: [{ name: fail, fail: {}, when: inventory_hostname == 'b' }], always: [{ meta: end_host }] }]
      - { hosts: all, gather_facts: false, tasks: [{ name: after, debug: { msg: x } }] }

a handler that fails in the rescue of a nested block fails the host:
  files:
    site.yml:
      - hosts: a,b
        gather_facts: false
        tasks:
          - { name: change, debug: { msg: x }, changed_when: true, notify: h }
          - block:
              - block: [{ name: fail, fail: {} }]
                rescue: [{ block: [{ name: repair, debug: { msg: x } }], always: [{ meta: flush_handlers }] }]
          - { name: after, debug: { msg: "{{ ansible_play_hosts }}" } }
        handlers: [{ name: h, fail: {}, when: inventory_hostname == 'b' }]

with hash_behaviour = merge, include_vars keeps earlier includes but no variables of the play:
  files:
    ansible.cfg: "[defaults]\nhash_behaviour = merge\n"
    roles/one/defaults/main.yml: { m: { role: 1 } }
    vars/first.yml: { m: { first: 1, n: { first: "{{ late }}" } }, text: { first: "{{ absent }}" } }
    vars/second.yml: { m: { n: { second: 2 } }, text: second }
    vars/third.yml: { m: { third: 3 } }
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { m: { play: 1 }, late: one }
        roles: [one]
        tasks:
          - { name: first, include_vars: first.yml, vars: { m: { task: 1 } } }
          - { name: second, include_vars: { file: second.yml, hash_behaviour: replace } }
          - { name: third, include_vars: { file: third.yml, hash_behaviour: merge } }
          - { name: show, debug: { msg: ["{{ m }}", "{{ text }}"] } }
      - { hosts: a, gather_facts: false, vars: { late: two }, tasks: [{ name: later, debug: { msg: "{{ m }}" } }] }

the argument hash_behaviour of include_vars merges with the visible value:
  files:
    vars/more.yml: { m: { more: 2 } }
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { m: { play: 1 } }
        tasks: [{ name: more, include_vars: { file: more.yml, hash_behaviour: merge } }]
      - { hosts: a, gather_facts: false, tasks: [{ name: later, debug: { msg: "{{ m }}" } }] }

end_batch skips the always section of a failed host:
  files:
    site.yml:
      - hosts: all
        gather_facts: false
        tasks:
          - block: [{ name: fail, fail: {}, when: inventory_hostname == 'c' }, { meta: end_batch }]
            always: [{ name: clean, debug: { msg: x } }]

modules for files and settings:
  files:
    out/keys: "# note\nunknown-type AAAA\nssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyB b\n"
    out/ini: "[s]\n#k = 0\nk = 1\n# tail\n"
    sysctl.conf: "vm.swappiness = 1\n"
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { out: "{{ playbook_dir }}/out", key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ2iYxyZ7mVv8vN1y3rXk5pP0h1fY0bO7tVq9zq0bXyB b }
        tasks:
          - { name: link, shell: "cd {{ playbook_dir }} && ln -s site.yml one && ln -s one two" }
          - { name: stat, stat: { path: "{{ playbook_dir }}/two" }, register: result }
          - { name: source, debug: { msg: "{{ result.stat.lnk_source | basename }}" } }
          - name: keys
            ansible.posix.authorized_key:
              { user: "{{ result.stat.pw_name }}", path: "{{ out }}/keys", manage_dir: false, key: "{{ key }}", exclusive: true }
          - { name: ini, community.general.ini_file: { path: "{{ out }}/ini", section: s, option: "{{ item }}", value: "2" }, loop: [k, other] }
          - name: sysctl
            ansible.posix.sysctl: { name: vm.swappiness, value: "1", sysctl_file: "{{ playbook_dir }}/sysctl.conf", reload: false }
            check_mode: true

entries of roles that differ only in a keyword run once:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        roles: [r, { role: r, ignore_errors: true }, { role: r, tags: t }, { role: r, vars: { v: 1 } }, { role: r, p: 1 }]
    roles/r/tasks/main.yml: [{ name: say, debug: { msg: "{{ v | default(0) }}" } }]

keywords see the item, and notify takes a computed list:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        vars: { names: [three, four] }
        tasks:
          - { name: item, debug: {}, changed_when: true, loop: [{ h: one }], notify: "{{ item.h | default('two') }}" }
          - { name: list, debug: {}, changed_when: true, notify: "{{ names }}" }
          - { meta: flush_handlers }
          - { name: all, debug: {}, changed_when: item == 'one', when: item != 'four', loop: [one, two, four], notify: "{{ h }}", vars: { h: "{{ item }}" } }
          - { name: retry, fail: {}, loop: [{ n: 3 }], retries: "{{ item.n | default(1) }}", delay: 0, register: r, ignore_errors: true }
          - { name: attempts, debug: { msg: "{{ r.results[0].attempts }}" } }
          - { name: ignore, assert: { that: not item }, loop: [false, true], ignore_errors: "{{ item }}" }
          - { name: skip, debug: {}, when: false, retries: "{{ nothing }}" }
          - { name: include, include_tasks: { file: t.yml, apply: { delegate_to: "{{ item }}" } }, loop: [b] }
          - { name: marks, debug: { msg: "{{ hostvars.b.mark | default(0) }} {{ hostvars.c.mark | default(0) }}" } }
          - { name: once, include_tasks: { file: t.yml, apply: { delegate_to: "{{ item | default('b') }}" } } }
          - { name: mark of b, debug: { msg: "{{ hostvars.b.mark | default(0) }}" } }
          - { name: delegated, raw: "true", delegate_to: b, become: "{{ item }}", loop: [false] }
          - { name: its vars, raw: "true", delegate_to: b, become: true, become_user: missing, vars: { ansible_become: false } }
        handlers: [{ name: one, debug: {} }, { name: two, debug: {} }, { name: three, debug: {} }, { name: four, debug: {} }]
    t.yml: [{ name: mark, set_fact: { mark: 1 }, delegate_facts: true, loop: [c] }]

an omitted keyword is inherited, and tags may be a computed list:
  files:
    site.yml:
      - hosts: a
        gather_facts: "{{ false }}"
        vars: { risky: [never, wipe] }
        tasks:
          - name: omitted
            raw: "true"
            become: &omit "{{ nothing | default(omit) }}"
            become_user: *omit
            check_mode: *omit
            delay: *omit
            delegate_to: *omit
            diff: *omit
            environment: *omit
            ignore_errors: *omit
            no_log: *omit
            notify: *omit
            remote_user: *omit
            retries: *omit
            timeout: *omit
          - { block: [{ name: inherited, fail: {}, ignore_errors: *omit }], ignore_errors: true }
          - { name: wipe, debug: {}, tags: "{{ risky }}" }
          - { block: [{ name: defaults, debug: {}, module_defaults: { debug: {} } }], module_defaults: { debug: { msg: x } } }
          - { name: parents, debug: { msg: "{{ item }}" }, with_subelements: [[{ a: { b: [1], c: 2 } }], a.b] }

values become text as in Python:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        tasks:
          - name: print
            command: { argv: [sh, -c, 'echo "$A $B $C $*" > out/text', sh, true, "{{ 1.0 }}", { k: true }] }
            environment: { A: true, B: { k: 1 }, C: null }
          - { name: line, lineinfile: { path: out/text, line: { k: true } } }

a mapping with an undefined member has its other members:
  files:
    inventory/hosts.yml: { all: { hosts: { a: { own: { x: 1, z: "{{ later }}" } } } } }
    site.yml:
      - hosts: a
        gather_facts: false
        ignore_errors: true
        vars:
          app: { name: shop, url: "{{ later }}", deep: [1, "{{ later }}"] }
          alias: "{{ app }}"
          text: "at {{ app }}"
        tasks:
          - { name: member, debug: { msg: "{{ app.name | default('x') }} {{ app is defined }} {{ app.url | default('x') }}" } }
          - { name: derived, debug: { msg: "{{ alias.deep[0] }} {{ app | length }} {{ text | default('x') }}" } }
          - { name: views, debug: { msg: "{{ hostvars.a.own.x | default(0) }} {{ vars.app.name }}" } }
          - { name: whole, debug: { msg: "{{ app | default('x') }}" } }
          - { name: loop, debug: {}, loop: "{{ app.deep | default([]) }}" }
          - { name: yaml, debug: { msg: "{{ app | to_yaml }}" } }
          - { name: json, debug: { msg: "{{ app | to_json }}" } }
          - { name: join, debug: { msg: "{{ app.deep | join }}" } }
          - { name: equal, debug: { msg: "{{ app.deep == [1, 2] }}" } }
          - { name: search, debug: { msg: "{{ 2 in app.deep }}" } }
          - { name: select, debug: { msg: "{{ app.deep | select('defined') }}" } }

each playbook has its own group_vars:
  options: [one/p.yml]
  files:
    one/p.yml: &show [{ hosts: a, gather_facts: false, tasks: [{ name: show, debug: { msg: "{{ v }} {{ hostvars.b.v }} {{ w | default(0) }}" } }] }]
    one/group_vars/all.yml: { v: 1, w: 1 }
    site.yml: [{ import_playbook: three/p.yml }, { import_playbook: p.yml }]
    p.yml: *show
    group_vars/all.yml: { v: 2 }
    three/p.yml: *show
    three/group_vars/all.yml: { v: 3 }

a handler that notifies itself runs again at the next flush:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        pre_tasks: [{ name: change, debug: {}, changed_when: true, notify: [one, topic] }]
        handlers:
          - { name: one, debug: {}, changed_when: true, notify: one }
          - { name: two, debug: {}, changed_when: true, listen: topic, notify: topic }

a debug whose retries run out has its message with failed_when:
  files:
    site.yml:
      - hosts: a
        gather_facts: false
        tasks: [{ name: retry, debug: { msg: x }, until: false, retries: 1, delay: 0, failed_when: false }]

include_vars registers its variables, and ansible.cfg defines the key file:
  files:
    ansible.cfg: "[defaults]\nprivate_key_file = /srv/keys/shop\n"
    a.yml: { port: 80, url: "http://{{ inventory_hostname }}:{{ port }}" }
    site.yml:
      - hosts: a
        gather_facts: false
        tasks:
          - { name: load, include_vars: a.yml, register: r }
          - { name: named, include_vars: { file: a.yml, name: site }, register: n }
          - { name: values, debug: { msg: "{{ r.ansible_facts.url }} {{ r.ansible_facts | list }} {{ n.ansible_facts.site.port }}" } }
          - { name: key, debug: { msg: "{{ ansible_private_key_file }} {{ ansible_ssh_private_key_file }}" } }
