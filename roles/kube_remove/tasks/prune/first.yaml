# Plans the removal of the departed nodes that are down. last.yaml wipes their hosts.
- import_role: { name: kube_remove, tasks_from: plan }
  vars:
    cluster_remove_names: <%= kube_dead_nodes.map(name => 'node/' + name) %>
    kube_remove_before_joins: true

- import_role: { name: kube_plan, tasks_from: keep }

- import_tasks: record.yaml
  vars: { kube_leaving_state: present }

- import_role: { name: kube_remove, tasks_from: group-hosts }
