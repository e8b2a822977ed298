# Starts the components after a rollback of their files, and restores the state that describes these.
- name: Start the components with their previous files
  kubeadm_step:
    src: "<%= kube_checkpoint.part === 'kubelet' ? 'restart-kubelet.sh' : 'resume.sh' %>"
    argv: <%= kube_restored.paths %>
    after: <%= fromJson(kube_restored.mark) %>
    installation: <%= kubeadm_installation %>
  register: kubeadm_resumed

- import_role: { name: kube_rolling, tasks_from: wait }
  vars: { kube_since: "<%= kube_checkpoint.part === 'kubelet' ? kubeadm_resumed.began : null %>" }
