- name: Remove the pods, the keys and the data of the node
  vars: { tsplay_changes: ["remove the pods, the keys and the data of the node"] }
  kubeadm_step:
    src: clean.sh
    argv: [<%= kubeadm_found?.socket ?? kubeadm_runtime_wanted %>]
    # Record these values first. If tsplay has not configured the node, they come from files that this step deletes.
    before: { role: <%= facts.kubeadm.role %>, etcd_dir: <%= kubeadm_etcd_dir %> }
    after: { begun: null, rebuilding: null, joined: null, stacked: null, etcd_dir: null }
    installation: <%= kubeadm_installation %>
