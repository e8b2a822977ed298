- name: Find pods in an external container runtime
  inspect: { src: pods.sh, argv: [look, <%= k3s_binary_path %>, <%= systemd_dir %>] }
  register: k3s_external_pods

- name: Remove the pods from the container runtime
  script: pods.sh remove <%= quote(k3s_binary_path) %> <%= quote(systemd_dir) %>
  when: k3s_external_pods.stdout !== ''
