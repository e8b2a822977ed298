- import_tasks: find-program.yaml

- name: Refuse to stop the only server without permission
  assert:
    code: needs-downtime
    that: k3s_sqlite_program.stdout !== ''
    fail_msg: <%= inventory_hostname %> stores its data in SQLite, and has no program that can copy it while k3s runs
    remedies:
      - Install the package <%= k3s_sqlite_package %> on the server
      - { text: Or stop k3s for a short time; pods keep running, repeat: true, options: { sqlite: stop } }
