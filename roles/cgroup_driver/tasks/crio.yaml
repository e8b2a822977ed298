- import_tasks: ask.yaml

- include_tasks: vacate.yaml
  when: "!['', kube_cgroup_driver].includes(cgroup_driver_now)"

- name: Create the directory of CRI-O's settings
  file: { path: /etc/crio/crio.conf.d, state: directory, mode: '0755' }

# The last drop-in wins; all other settings stay.
- name: Write the settings of CRI-O
  template: { src: crio.conf.ejs, dest: '/etc/crio/crio.conf.d/99-tsplay-<%= kube_distribution %>.conf', mode: '0644' }
  register: cgroup_crio_file

- name: Restart CRI-O
  service: { name: crio, state: restarted }
  when: cgroup_crio_file.changed || (!ansible_check_mode && cgroup_driver_now !== kube_cgroup_driver)
  register: cgroup_crio_restarted

- include_tasks: verify.yaml
  when: cgroup_crio_restarted.changed && !ansible_check_mode
