- name: Read the kubeconfig
  slurp: { src: /etc/rancher/k3s/k3s.yaml }
  no_log: true
  failed_when: k3s_admin_file.failed && !ansible_check_mode
  register: k3s_admin_file

- name: Write the kubeconfig of the user
  k3s_user_kubeconfig: { admin: <%= k3s_admin_file.text %>, cluster: <%= facts.k3s.cluster %> }
  vars: { ansible_become: false }
  become: false
  ignore_errors: true
  when: k3s_admin_file.text !== undefined
