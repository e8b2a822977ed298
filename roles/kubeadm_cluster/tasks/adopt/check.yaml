# Checks the nodes that tsplay has not configured, and sets kubeadm_adoption. It needs the survey.
- name: Check that a server answers
  assert:
    code: api
    that: kube_answering.length > 0
    fail_msg: tsplay has not configured this node, and can read its settings only while an API server is reachable. Nothing was changed
    remedies:
      - { text: Find the cause, command: status }
    quiet: true
  run_once: true

- import_tasks: read-cluster.yaml

- name: Read the settings of the node
  kubeadm_node_settings: { cluster: <%= kubeadm_cluster_reading %> }
  register: kubeadm_live_node_settings

- name: Compare the node settings with the inventory
  kubeadm_adoption:
    mode: <%= kubeadm_mode %>
    candidates: <%= kubeadmCandidates({ ansible_play_hosts, hostvars }) %>
    cluster: <%= kubeadm_cluster_reading %>
    is_managed: <%= kubeadm_servers.some(host => hostvars[host].kube_own_facts?.kubeadm?.state.joined !== undefined) %>
    discard: <%= toBool(vars.discard_settings ?? false) %>
  run_once: true
  register: kubeadm_adoption
