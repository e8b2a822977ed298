# Sets the fact kube_patch, which makes reboot.yaml install the updates on each node.
- name: Check the package manager
  assert:
    code: unfit-host
    that: "['apt', 'dnf', 'yum'].includes(facts.package_manager)"
    fail_msg: patching needs apt, dnf or yum
    remedies:
      - { text: "Update this host in the tasks of cluster_before_node, and reboot it", command: reboot, limit: <%= inventory_hostname %> }
    quiet: true

- name: Update the package index
  apt: { update_cache: true, cache_valid_time: 0, lock_timeout: <%= cluster_package_lock_timeout %> }
  changed_when: false
  when: facts.package_manager === 'apt' && !ansible_check_mode

- name: List the pending updates
  script: "pending.sh <%= [facts.package_manager, ansible_check_mode ? 'discard' : 'keep', ...kube_patch_held].map(quote).join(' ') %>"
  check_mode: false
  changed_when: false
  register: kube_patch_pending

- import_tasks: patch/reboot-reason.yaml

- name: Check for an interrupted patch run
  stat: { path: /var/lib/tsplay-patching }
  register: kube_patch_marker

- name: Store the pending updates
  set_fact:
    kube_patch: <%= kubePendingUpdates(kube_patch_pending.stdout_lines, kube_patch_reboot.stdout, kube_patch_marker.stat.exists) %>

- name: Show the updates
  debug: { msg: <%= kube_patch.report %> }
