- name: Read the version of etcdctl
  command: { argv: [<%= k3s_etcdctl_path %>, version] }
  check_mode: false
  changed_when: false
  failed_when: false
  register: k3s_etcdctl_version_result

- include_tasks: etcdctl-install.yaml
  when: "!(k3s_etcdctl_version_result.stdout ?? '').split('\\n').includes('etcdctl version: ' + k3s_etcdctl_version.replace(/^v/, ''))"

# Only root may read the keys of etcd, so only root may run this.
- name: Configure etcdctl for the embedded etcd
  template: { src: <%= item.src %>, dest: <%= item.dest %>, mode: <%= item.mode %>, owner: root, group: root }
  loop:
    - { src: etcdctl.env.ejs, dest: '<%= k3s_config_dir %>/etcdctl.env', mode: '0600' }
    - { src: k3s-etcdctl.ejs, dest: '<%= k3s_bin_dir %>/k3s-etcdctl', mode: '0700' }
  loop_control: { label: <%= item.dest %> }
