# Plans the remaining removals. The hosts that recall.yaml has added lack the earlier results.
- name: Identify the hosts of the departed nodes
  set_fact:
    kube_last_removal: <%= kubeLastRemoval(kube_departures, kube_inventory_hosts, kube_former_hosts.map(host => host.name), kube_distribution) %>
    kube_assumed_gone: <%= kube_assumed_gone %>
    cluster_remove_force: <%= toBool(vars.force ?? false) %>
  run_once: true

- name: Name the hosts that are not wiped
  kube_plan_extras: { warnings: <%= kube_last_removal.warnings %> }
  run_once: true

- import_role: { name: kube_remove, tasks_from: plan }
  vars:
    cluster_remove_names: <%= kube_last_removal.names %>
    kube_remove_hosts: <%= kube_last_removal.hosts %>
    kube_remove_before_joins: <%= ansible_check_mode %>

- import_role: { name: kube_remove, tasks_from: group-hosts }
