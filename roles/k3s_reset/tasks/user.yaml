- name: Read the k3s kubeconfig
  slurp: { src: /etc/rancher/k3s/k3s.yaml }
  no_log: true
  failed_when: false
  register: k3s_admin_file

# The user's files never stop a reset.
- name: Remove the kubeconfig of the login user
  k3s_user_kubeconfig: { admin: <%= k3s_admin_file.text %>, cluster: <%= facts.k3s.cluster %>, state: absent }
  vars: { ansible_become: false }
  become: false
  ignore_errors: true
  when: k3s_admin_file.text !== undefined
