- import_tasks: kubelet-files.yaml

- import_tasks: mounted-files.yaml

- include_role: { name: kube_cluster, tasks_from: ca }
  when: kube_has_own_cas && !kubeadm_has_external_ca

- include_role: { name: kubeadm_node, tasks_from: sign }
  vars: { kubeadm_creates: true }
  when: kubeadm_has_external_ca && !ansible_check_mode

# The cluster of a restore is only temporary.
- include_role: { name: kube_rolling, tasks_from: controllers/begin }
  vars: { kube_controllers: "<%= kubeadmControllers(kubeadm_settings, {}, kubeadm_wanted) %>" }
  when: "!ansible_check_mode && !groups.kube_rebuilt && kubeadmControllers(kubeadm_settings, {}, kubeadm_wanted).length > 0"

- name: Create the cluster
  kubeadm_step:
    src: init.sh
    argv: ["<%= kubeadmIgnoredChecks({ kubeadm_settings }) %>", "<%= kubeadm_settings.encrypts ? 'encrypt' : 'plain' %>", "<%= groups.kube_rebuilt ? '' : kubeadm_enforcer_mark %>"]
    before: { begun: init, etcd_dir: <%= kubeadm_wanted.etcd_dir %> }
    after: <%= kubeadm_joined_state %>
    installation: <%= kubeadm_installation %>

- import_tasks: probes.yaml
