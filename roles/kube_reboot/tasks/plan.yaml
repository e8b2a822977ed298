- import_role: { name: kube_node, tasks_from: check }

- import_tasks: compare.yaml

- import_role: { name: kube_plan, tasks_from: make }
  vars:
    kube_request:
      batch: <%= vars.batch ?? null %>
      phases: ["<%= kubePhaseOf('reboot', ansible_play_hosts, hostvars, 'kube_reboot_change') %>"]
