# Runs on each server before any node stops. install.yaml writes the service, once the token is known.
- name: Prepare an empty host
  when: k3s_is_new_server
  block:
    - import_role: { name: k3s_cluster, tasks_from: check-args }

    - import_role: { name: preflight }
      vars: &release { k3s_version: <%= k3s_new_release %>, k3s_release: <%= k3s_new_release %> }

    - import_role: { name: node_prep }
      vars: *release

    - import_role: { name: container_runtime }
      vars: *release

    - import_role: { name: cgroup_driver }
      vars: *release

    - import_role: { name: k3s_service, tasks_from: binary }
      vars: *release

- import_tasks: firewall.yaml

- include_role: { name: api_vip }
  vars: { api_vip_nodes: <%= k3s_restore_servers %> }
  when: kube_balancers.includes(inventory_hostname)
