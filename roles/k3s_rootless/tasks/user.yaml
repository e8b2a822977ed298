# The setup steps that require root.
- name: Install newuidmap, FUSE and systemd user session support
  package: { name: "<%= k3sRootlessPackages({ facts }) %>", state: present, lock_timeout: <%= cluster_package_lock_timeout %> }

- name: Allocate subordinate user and group IDs
  lineinfile:
    path: /etc/<%= item.kind %>
    line: <%= k3s_rootless_user %>:<%= item.first %>:65536
    create: true
    mode: '0644'
  loop: <%= k3sRootlessRanges({ k3s_rootless_probe_fields }) %>
  loop_control: { label: <%= item.kind %> }

- name: Load kernel modules, now and at boot
  modprobe: { name: <%= item %>, persistent: present }
  loop: <%= k3s_rootless_probe_fields.filter(([kind]) => kind === 'module').map(([, name]) => name) %>

- name: Enable IP forwarding
  sysctl: { name: <%= item.name %>, value: <%= item.value %>, sysctl_file: /etc/sysctl.d/90-k3s-rootless.conf }
  loop: <%= k3sRootlessSysctls({ k3s_rootless_probe_fields }) %>
  loop_control: { label: <%= item.name %> }

- name: Create the drop-in directory for cgroup delegation
  file: { path: /etc/systemd/system/user@.service.d, state: directory, mode: '0755' }

- name: Delegate control groups to users
  copy:
    content: "[Service]\nDelegate=cpu cpuset io memory pids\n"
    dest: /etc/systemd/system/user@.service.d/delegate.conf
    mode: '0644'
    backup: true
  when: k3s_rootless_undelegated.length > 0

- name: Reload systemd
  systemd: { daemon_reload: true }

- name: Enable lingering for the user
  vars: { tsplay_changes: [enable lingering for the user of k3s] }
  command:
    argv: [loginctl, enable-linger, <%= k3s_rootless_user %>]
    creates: /var/lib/systemd/linger/<%= k3s_rootless_user %>

- name: Start the systemd user manager
  systemd: { name: user@<%= k3s_rootless_uid %>.service, state: started }

- name: Read the delegated cgroup controllers again
  script: probe.sh <%= quote(k3s_rootless_user) %> 5
  changed_when: false
  register: k3s_rootless_probe
  when: "!ansible_check_mode && k3s_rootless_undelegated.length > 0"

- name: Check that control groups are delegated
  assert:
    code: unfit-host
    that: k3s_rootless_undelegated.length === 0
    fail_msg: "systemd does not delegate <%= k3s_rootless_undelegated.join(', ') %> to <%= k3s_rootless_user %> yet: the services of the user were running before"
    remedies:
      - { text: "Reboot the host, and try again", repeat: true }
  when: "!ansible_check_mode"
