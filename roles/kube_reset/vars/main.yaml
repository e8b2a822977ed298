kube_reset_answers: >-
  <%= kubeAnswers({ kube_api_servers, hostvars, kube_outside_info: vars.kube_outside_info }) %>
kube_deleted_volumes: <%= kubeDeletedVolumes(kube_volume_directories.stdout_lines) %>
