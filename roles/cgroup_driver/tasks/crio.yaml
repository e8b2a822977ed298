- import_tasks: crio-read.yaml

- import_tasks: ask.yaml

- include_tasks: vacate.yaml
  when: "!['', kube_cgroup_driver].includes(cgroup_current_driver)"

- name: Create the CRI-O drop-in directory
  file: { path: /etc/crio/crio.conf.d, state: directory, mode: '0755' }

# The last drop-in takes precedence, and leaves all other settings unchanged.
- name: Write the CRI-O configuration
  copy: { content: <%= cgroup_crio_wanted %>, dest: <%= cgroup_crio_path %>, mode: '0644' }
  register: cgroup_crio_written

- import_tasks: unread.yaml

- name: Restart CRI-O
  service: { name: crio, state: restarted }
  when: cgroup_crio_written.changed || cgroup_changed_files.stdout !== '' || (!ansible_check_mode && cgroup_current_driver !== kube_cgroup_driver)
  register: cgroup_crio_restarted

- include_tasks: verify.yaml
  when: cgroup_crio_restarted.changed && !ansible_check_mode
