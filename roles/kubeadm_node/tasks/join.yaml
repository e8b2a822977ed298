- name: Remove the former nodes of reinstalled hosts
  when: kubeadm_replaced_nodes.length > 0 && !ansible_check_mode
  vars: { kubeadm_replaced_nodes: "<%= kube_planned_turn?.replaces ?? [] %>" }
  delegate_to: <%= kubeadm_api_host %>
  block:
    - name: Check that the former nodes still do not report
      kube_silent_nodes:
        nodes: <%= kube_planned_turn.silent %>
        required: true
        kubectl: <%= hostvars[kubeadm_api_host].kubeadm_kubectl %>
        timeout: <%= 10 * cluster_timeout_factor %>

    # The name finds the member, because another server may have its address by now. The next tasks fail if one stays.
    - name: Delete the former nodes, with their etcd members
      kubeadm_leave:
        nodes: "<%= kubeadm_replaced_nodes.map(({ name, server }) => ({ name, server, addresses: [] })) %>"
        kubectl: <%= hostvars[kubeadm_api_host].kubeadm_kubectl %>
        etcd: <%= kubeadm_has_etcd %>
        timeout: <%= vars.cluster_member_timeout ?? 120 * cluster_timeout_factor %>

- name: Wait until the other etcd members are healthy
  include_role: { name: kubeadm_cluster, tasks_from: quorum }
  vars: { kubeadm_quorum_host: <%= kubeadm_api_host %> }

# An unfinished join, or a former host with this name or address, may have left an etcd member. Remove it before its data.
- name: Remove any stale etcd member and node for this host
  kubeadm_leave:
    nodes: [{ name: <%= kubeadm_node_name %>, addresses: "<%= kubeadm_node_ip.split(',') %>", server: <%= kube_is_server %> }]
    kubectl: <%= hostvars[kubeadm_api_host].kubeadm_kubectl %>
    etcd: <%= kubeadm_has_etcd %>
    timeout: <%= vars.cluster_member_timeout ?? 120 * cluster_timeout_factor %>
  delegate_to: <%= kubeadm_api_host %>
  when: "!ansible_check_mode"
  register: kubeadm_stale_removal

- name: Check that the stale member and node were removed
  kube_refuse: { problems: <%= kubeKeptNodes(kubeadm_stale_removal.nodes) %> }
  when: "!ansible_check_mode"

- name: Clean up after an unfinished join
  include_role: { name: kubeadm_node, tasks_from: reset/clean }
  when: facts.kubeadm.holds_ports

- name: Write the files of the kubelet
  import_tasks: kubelet-files.yaml

- name: Write the files that the control plane mounts
  import_tasks: mounted-files.yaml
  when: kube_is_server

- name: Copy the keys of the cluster
  when: kube_is_server && !ansible_check_mode
  no_log: true
  block:
    - name: Read the keys from a server
      inspect: { src: shared-keys.sh }
      delegate_to: <%= kubeadm_api_host %>
      register: kubeadm_keys

    - name: Write the keys
      shell: { cmd: base64 -d | tar -C /etc/kubernetes/pki -xf -, stdin: <%= kubeadm_keys.stdout %> }

- name: Create a short-lived token, and write it to the host
  import_tasks: bootstrap.yaml
  when: "!ansible_check_mode"

- name: Sign the certificates of the node on your machine
  include_role: { name: kubeadm_node, tasks_from: sign }
  vars: { kube_ca_host: <%= kubeadm_api_host %> }
  when: kubeadm_has_external_ca && !ansible_check_mode

- name: Join the cluster
  kubeadm_step:
    src: join.sh
    argv: ["<%= kubeadmIgnoredChecks({ kubeadm_settings }) %>"]
    before: { begun: join, joined: null, etcd_dir: <%= kubeadm_wanted.etcd_dir %> }
    after: <%= kubeadm_joined_state %>
    installation: <%= kubeadm_installation %>
