# Runs on the servers and the etcd hosts. Changes nothing.
- import_tasks: decide.yaml
  vars: { kubeadm_etcd_mode: cluster }

- include_role: { name: preflight, tasks_from: etcd }
  vars: { preflight_has_member: "<%= kubeadm_etcd_look.stdout_lines.includes('has ours') %>" }
  when: kubeadm_is_etcd_host
