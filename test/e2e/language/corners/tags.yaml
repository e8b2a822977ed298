- name: --tags with one tag
  args: [--tags, a]
  play: &tagged |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: plain, debug: { msg: x } }
        - { name: a, debug: { msg: x }, tags: a }
        - { name: b, debug: { msg: x }, tags: [b] }
        - { name: always, debug: { msg: x }, tags: always }
        - { name: never, debug: { msg: x }, tags: never }
        - { name: never a, debug: { msg: x }, tags: [never, a] }
        - { name: never always, debug: { msg: x }, tags: [never, always] }
        - tags: a
          block:
            - { name: in a, debug: { msg: x } }
            - { name: in a and b, debug: { msg: x }, tags: b, changed_when: true, notify: H }
      handlers:
        - { name: H, debug: { msg: H } }

- { name: no tag options, play: *tagged }
- { name: --tags with two tags, args: [--tags, "a,b"], play: *tagged }
- { name: --skip-tags with one tag, args: [--skip-tags, a], play: *tagged }
- { name: --tags combined with --skip-tags, args: [--tags, a, --skip-tags, b], play: *tagged }
- { name: --tags tagged, args: [--tags, tagged], play: *tagged }
- { name: --tags untagged, args: [--tags, untagged], play: *tagged }
- { name: --skip-tags tagged, args: [--skip-tags, tagged], play: *tagged }
- { name: --tags never, args: [--tags, never], play: *tagged }
- name: --skip-tags always
  args: [--skip-tags, always]
  play: *tagged
  differs:
    trace: &notified a handler that was notified must not be lost
    stats: *notified
- { name: --tags with all and never, args: [--tags, "all,never"], play: *tagged }

- name: tasks inherit the tags of an import but not of an include
  args: [--tags, a]
  files: &parts
    part.yaml: |
      - { name: plain, debug: { msg: "{{ by }}" } }
      - { name: a, debug: { msg: "{{ by }}" }, tags: a }
    roles/r/tasks/main.yaml: |
      - { name: plain of r, debug: { msg: "{{ by }}" } }
      - { name: a of r, debug: { msg: "{{ by }}" }, tags: a }
  play: &included |
    - hosts: web
      gather_facts: false
      tasks:
        - { name: i1, import_tasks: part.yaml, tags: a, vars: { by: imported } }
        - { name: i2, include_tasks: part.yaml, tags: a, vars: { by: included } }
        - { name: i3, include_tasks: { file: part.yaml, apply: { tags: a } }, tags: a, vars: { by: applied } }
        - { name: i4, include_tasks: part.yaml, vars: { by: untagged } }
        - { name: i5, include_tasks: part.yaml, tags: always, vars: { by: always } }
        - { name: i6, include_role: { name: r }, tags: a, vars: { by: role } }
        - { name: i7, include_role: { name: r, apply: { tags: a } }, tags: a, vars: { by: role applied } }
        - { name: i8, import_role: { name: r }, tags: a, vars: { by: role imported } }

- { name: --skip-tags with the tag of an include, args: [--skip-tags, a], files: *parts, play: *included }

- name: tasks inherit the tags of a play and of a role
  args: [--tags, p]
  files:
    roles/r/tasks/main.yaml: "- { name: r, debug: { msg: r } }\n"
    roles/s/tasks/main.yaml: "- { name: s, debug: { msg: s } }\n- { name: s too, debug: { msg: s }, tags: p }\n"
  play: |
    - hosts: web
      gather_facts: false
      tags: p
      tasks: [{ name: first, debug: { msg: 1 }, tags: q }]
    - hosts: web
      gather_facts: false
      roles: [{ role: r, tags: p }, s]
      tasks: [{ name: second, debug: { msg: 2 } }]
