- include_tasks: cloud-init.yaml
  when: kube_installed.role === null

# Install packages first, because some contain kernel modules.
- include_tasks: packages.yaml
  when: node_prep_all_packages.length > 0

- import_tasks: probe.yaml

- include_tasks: modules.yaml
  when: node_prep_found.missing.length > 0

- import_tasks: files.yaml

- name: Enable the OpenRC cgroups service
  service: { name: cgroups, state: started, enabled: true }
  when: facts.init === 'openrc'

- name: Turn swap off
  swap: { state: absent }
  when: node_prep_swap_off

# These two may reboot the host.
- include_tasks: raspberry.yaml
  when: node_prep_is_pi && !node_prep_has_memory_cgroup

- include_tasks: cloud.yaml
  when: node_prep_is_old_redhat && node_prep_found.cloud_units.length > 0
