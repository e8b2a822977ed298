# yaml-language-server: $schema=../../.schemas/playbook.schema.json
# The importing playbook sets two variables:
# - kubeadm_mode is `cluster` if the run may change everything, and `upgrade` if it changes only the version of joined nodes.
# - kubeadm_part_hosts is set only by rebuild.yaml. It limits this part to the empty servers that a restore builds a cluster on.
- part: Plans the steps of kubeadm, and prepares the hosts. No running node is changed.
  tsplay_version: 0.10.0-dev

# An upgrade and a rebuild leave the separate etcd hosts alone, so this play has no hosts then.
- name: Check the etcd hosts and plan their steps
  hosts: "<%= kubeadm_mode === 'cluster' && vars.kubeadm_part_hosts === undefined ? kubeadm_etcd_users : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_etcd, tasks_from: plan }
      vars: { kubeadm_etcd_mode: cluster }

- name: Check the nodes and plan the steps
  hosts: <%= vars.kubeadm_part_hosts ?? kubeadm_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - import_role: { name: preflight }
      vars: { cgroup_driver_rolls: true }

    - include_role: { name: kubeadm_cluster, tasks_from: plan }

- name: Prepare the nodes
  hosts: <%= vars.kubeadm_part_hosts ?? kubeadm_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - meta: end_host
      when: kubeadm_mode === 'upgrade' && !kubeadm_is_joined

    - include_role: { name: kubeadm_cluster, tasks_from: adopt }
      when: facts.kubeadm.foreign

    # An upgrade does not change the settings of the host.
    - when: kubeadm_mode === 'cluster'
      block:
        - include_role: { name: node_prep }

        - include_role: { name: container_runtime }
          when: "!kubeadm_state.adopted"

        - import_role: { name: firewall }

    - include_role: { name: kubeadm_node, tasks_from: install }

    - include_role: { name: kubeadm_node }
