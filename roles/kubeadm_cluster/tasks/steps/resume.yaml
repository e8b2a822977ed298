- name: Start the components of a server with their previous files
  kubeadm_step:
    src: <%= role_path %>/../kubeadm_node/files/resume.sh
    argv: <%= kube_resumed.paths %>
    before: { control_plane: null }
    after: <%= fromJson(kube_resumed.mark) %>
    installation: <%= hostvars[kube_resumed.host].kubeadm_installation %>
  delegate_to: <%= kube_resumed.host %>
