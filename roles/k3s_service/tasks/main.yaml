- import_role: { name: k3s_cluster, tasks_from: check-args }

# The bundled playbooks run these checks on all nodes up front, in which case they are skipped here.
- name: Check that the settings of another installer are kept
  include_role: { name: k3s_cluster, tasks_from: adopt }
  when: k3s_is_adopted && vars.k3s_losses === undefined

- name: Check that k3s knows the new keys of config.yaml
  include_role: { name: k3s_cluster, tasks_from: check-keys }
  when: vars.k3s_checked_keys === undefined && k3s_new_keys.length > 0

# The plan is compared with the host again, just before its turn.
- name: Decide what the node needs
  include_tasks: compare.yaml
  when: kube_may_change

- name: Start a node of a new cluster without waiting
  include_tasks: start-early.yaml
  when: vars.k3s_start_only === true

- name: Join, restart or upgrade the node
  include_tasks: change.yaml
  when: kube_may_change && k3s_needs_change && vars.k3s_start_only !== true

# These files differ only in what k3s does not read.
- name: Rewrite files without a restart
  include_tasks: configure.yaml
  when: "!k3s_needs_change && k3sHasDifferences(k3s_compared)"

- name: Delete the files that left k3s_files
  include_tasks: files.yaml
  when: Object.keys(k3s_files).length > 0 || facts.k3s.files.length > 0

# change.yaml does this before its last record, which says that the node is complete.
- name: Install k3s-killall.sh and the uninstall script
  import_role: { name: k3s_service, tasks_from: scripts }
  when: vars.k3s_start_only !== true && !(kube_may_change && k3s_needs_change)
