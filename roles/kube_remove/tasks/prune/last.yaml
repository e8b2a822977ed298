# Plans the remaining removals.
- import_tasks: identify.yaml

- name: Name the hosts that are not wiped
  kube_plan_extras: { code: not-wiped, warnings: <%= kube_last_removal.warnings %> }
  run_once: true

- import_role: { name: kube_remove, tasks_from: plan }
  vars:
    cluster_remove_names: <%= kube_last_removal.names %>
    kube_remove_hosts: <%= kube_last_removal.hosts %>
    kube_remove_before_joins: <%= ansible_check_mode %>

- import_tasks: record.yaml
  vars: { kube_leaving_state: present }

- import_role: { name: kube_remove, tasks_from: group-hosts }
