# Runs on a drained node. Afterwards, kube_patch_reboot.stdout is empty unless the host needs a reboot.
- name: Write the patching marker
  copy: { content: '', dest: /var/lib/tsplay-patching, mode: '0644' }
  changed_when: false

- name: Install the updates with apt
  apt: { name: <%= kube_patch_names %>, state: latest, only_upgrade: true, fail_on_autoremove: true, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.package_manager === 'apt' && kube_patch_names.length > 0 && !ansible_check_mode

- name: Install the updates with dnf
  dnf: { name: '*', state: latest, exclude: <%= kube_patch_held %>, lock_timeout: <%= cluster_package_lock_timeout %> }
  when: facts.package_manager !== 'apt' && kube_patch_names.length > 0 && !ansible_check_mode

# In check mode, the package lists are not refreshed, so the package modules cannot predict the updates.
- name: Report the updates that would be installed
  vars: { tsplay_topic: step }
  debug: { msg: "update <%= kube_patch_names.join(', ') %>" }
  changed_when: true
  when: kube_patch_names.length > 0 && ansible_check_mode

- import_tasks: reboot-reason.yaml
