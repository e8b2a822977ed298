- name: Detect the login user
  command: { argv: [id, -un] }
  become: false
  vars: { ansible_become: false }
  changed_when: false
  check_mode: false
  when: k3s_rootless_user === null
  register: k3s_login

- name: Check the prerequisites for rootless k3s
  script: probe.sh <%= quote(k3s_rootless_user) %>
  changed_when: false
  check_mode: false
  register: k3s_rootless_probe

- name: Check that k3s can run without root
  assert:
    code: unfit-host
    that: k3s_rootless_problems.length === 0
    fail_msg: <%= k3s_rootless_problems.join('; ') %>; nothing was changed

- import_tasks: user.yaml

# Skip the release images: they belong in the user's data directory, which k3s creates itself.
- include_role: { name: k3s_service, tasks_from: binary }
  vars: { k3s_images: [] }
  when: vars.k3s_at_hand === undefined

- import_tasks: service.yaml
