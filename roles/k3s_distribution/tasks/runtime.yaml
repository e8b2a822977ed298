- include_role: { name: k3s_cluster, tasks_from: check-runtime }

- name: Check that the runtime can be installed
  assert:
    that: k3s_runtime_check.problems.length === 0
    fail_msg: <%= k3s_runtime_check.problems.join('; ') %>

- name: Check the keys of registries_config_yaml
  assert:
    that: container_runtime_registry_keys.length === 0
    fail_msg: >-
      k3s would ignore <%= container_runtime_registry_keys.join(', ') %> in registries_config_yaml: valid keys are
      mirrors and configs

- include_role: { name: k3s_adopt, tasks_from: keep }
  when: k3s_is_adopted && vars.k3s_former_files === undefined

- name: Find files that this role has written
  inspect:
    script: grep -lF -e "$@" 2>/dev/null || true
    argv: "<%= [container_runtime_header, '--', ...container_runtime_managed_paths] %>"
  when: facts.k3s.role !== null
  register: container_runtime_found

- include_tasks: runtime-files.yaml
  when: container_runtime_files.length + container_runtime_obsolete_files.length + registry_files.length > 0
