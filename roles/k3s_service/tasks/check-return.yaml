# Runs before the reset of a host that will join again. The reset deletes the binary, which these checks still use.
- include_tasks: binary/files.yaml
  when: airgap_dir !== null

- when: airgap_dir === null
  check_mode: true
  block:
    - import_tasks: binary/download.yaml

- include_role: { name: k3s_cluster, tasks_from: check-args }

- include_role: { name: k3s_cluster, tasks_from: check-keys }
  when: k3s_new_keys.length > 0
