- name: Read the kubeconfig of the server
  command: docker exec <%= k3s_docker_name %>-server-1 cat /etc/rancher/k3s/k3s.yaml
  check_mode: false
  changed_when: false
  failed_when: false
  no_log: true
  register: k3s_docker_admin

- name: Remove the containers and their network
  k3s_docker_remove: { name: <%= k3s_docker_name %>, timeout: <%= k3s_docker_timeout %> }

- import_role: { name: kube_kubeconfig, tasks_from: read }

- import_role: { name: kube_kubeconfig, tasks_from: write }
  vars: { k3s_kubeconfig_new: { kubeconfig: <%= k3s_docker_other_contexts %> } }
  when: k3s_docker_other_contexts !== null
