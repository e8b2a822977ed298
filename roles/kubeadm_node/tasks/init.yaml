- import_tasks: kubelet-files.yaml

- import_tasks: mounted-files.yaml

- include_role: { name: kube_cluster, tasks_from: ca }
  when: kube_has_own_cas && !kubeadm_has_external_ca

- include_role: { name: kubeadm_node, tasks_from: sign }
  vars: { kubeadm_creates: true }
  when: kubeadm_has_external_ca && !ansible_check_mode

- name: Create the cluster
  kubeadm_step:
    src: init.sh
    argv: ["<%= kubeadmIgnoredChecks({ kubeadm_settings }) %>", "<%= kubeadm_settings.encrypts ? 'encrypt' : 'plain' %>", "<%= groups.kube_rebuilt ? '' : kubeadm_enforcer_mark %>"]
    before: { begun: init, etcd_dir: <%= kubeadm_wanted.etcd_dir %> }
    after: <%= kubeadm_joined_state %>
    installation: <%= kubeadm_installation %>

- import_tasks: probes.yaml
