# Runs on all hosts once nodes have joined. A new cluster checks its network while the Job of Traefik's CRDs runs.
- import_tasks: wake-pods.yaml
  vars: { k3s_wakes_again: <%= k3s_checks_network_early %> }
  when: kubeCreatesCluster(vars.kube_plan)

- include_role: { name: kube_verify, tasks_from: network }
  when: kube_checks_network && k3s_checks_network_early

- import_tasks: wake-pods.yaml
  when: k3s_checks_network_early

# Network policies have no effect on the node before this.
- name: Finish the start of the agent
  when: vars.k3s_start_is_open === true
  block:
    - name: Wait until k3s has started
      k3s_start: { unit: <%= k3s_unit %>, data_dir: <%= k3s_data_dir %>, timeout: <%= k3s_start_timeout %> }
      changed_when: false

    - name: Record that k3s has started
      set_fact: { k3s_start_is_open: false }
  rescue:
    - import_tasks: failed.yaml
