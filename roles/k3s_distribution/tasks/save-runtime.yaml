# The node loads these files in its turn. A rollback then needs the present ones.
- name: Compare the files of the runtime
  inspect: { script: 'sha256sum /dev/null "$@" 2>/dev/null || true', argv: <%= container_runtime_managed_paths %> }
  register: container_runtime_sums

- include_role: { name: k3s_service, tasks_from: save }
  when: container_runtime_obsolete_files.length > 0 || k3sFilesDiffer(container_runtime_files, container_runtime_sums.stdout_lines)
