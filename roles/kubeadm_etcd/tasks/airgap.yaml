# Fills airgap_dir. It contacts no host.
- include_role: { name: kube_cluster, tasks_from: download }
  vars:
    kube_downloads:
      - { url: '<%= kubeadm_etcd_url %>/SHA256SUMS', dest: '<%= kubeadm_airgap_root %>/SHA256SUMS' }
      - url: <%= kubeadm_etcd_url %>/<%= kubeadm_etcd_archive %>
        dest: <%= kubeadm_airgap_root %>/<%= kubeadm_etcd_archive %>
        sha256: <%= kubeadm_etcd_url %>/SHA256SUMS
  loop: <%= kube_architectures %>
  loop_control: { loop_var: kubeadm_etcd_arch }
