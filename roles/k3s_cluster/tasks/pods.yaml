- name: Find pods in an external container runtime
  inspect: { src: pods.sh, argv: [look, <%= k3s_binary_path %>, <%= systemd_dir %>] }
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  register: k3s_external_pods

- name: Remove the pods from the container runtime
  vars: { tsplay_changes: [remove the pods from the container runtime] }
  script: pods.sh remove <%= quote(k3s_binary_path) %> <%= quote(systemd_dir) %>
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %> }
  when: k3s_external_pods.stdout !== ''
