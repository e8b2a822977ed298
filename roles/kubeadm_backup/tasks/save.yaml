- name: Read the identity of the cluster
  kube_installation: { gather_timeout: <%= cluster_facts_timeout %> }
  register: kubeadm_backup_source

- name: Check the free space
  kube_space: { datastore: <%= kubeadm_etcd_dir %>, needs: [{ path: <%= kubeadm_etcd_dir %>, copies: 1 }, { path: <%= kubeadm_saved_in %>, copies: 1 }] }

- name: Take a snapshot of etcd, and save it with the keys
  vars: { tsplay_changes: ["save a snapshot of etcd, with the keys"] }
  kubeadm_step:
    src: save.sh
    argv: [<%= kubeadm_saved_in %>, <%= kubeadm_node_name %>, '<%= toJson(kubeadm_backup_manifest, 2) %>']
    installation: <%= kubeadm_installation %>
