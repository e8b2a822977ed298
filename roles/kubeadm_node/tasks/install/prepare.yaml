# Tasks for the prepare.yaml playbook. None of them depends on another host.
# Check for leftover etcd data first, because later runs skip that check once the host has a recorded role.
- include_role: { name: kubeadm_cluster, tasks_from: steps/check }

- name: Report problems
  assert:
    code: unfit-host
    that: kube_check.problems.length === 0
    problems: <%= kube_check.problems %>
    quiet: true

# Skip existing nodes, because new settings would need a rolling restart there.
- name: Prepare a new host
  when: "!facts.kubeadm.holds_ports"
  block:
    - include_role: { name: node_prep }

    - include_role: { name: container_runtime }

# Skip nodes that tsplay has not configured: cluster.yaml must adopt them first.
- import_tasks: ../install.yaml
  when: "!facts.kubeadm.foreign"
